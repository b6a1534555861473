package example;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.Running;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Plans, starts, shows and cancels a recovery; one at a time. Put it behind a login of yours. */
@RestController
@RequestMapping("/recovery")
class Recoveries {
  private final RecoveryBook book;
  private final ShownPlans shown;
  private @Nullable Running<Report> running;

  Recoveries(RecoveryBook book, ShownPlans shown) {
    this.book = book;
    this.shown = shown;
  }

  /** Shows the plan, and changes nothing in the cluster. */
  @GetMapping(path = "/plan", produces = "text/plain")
  String plan() {
    RunbookPlan plan = book.runbook().plan();
    shown.save(plan);
    return plan + "\nTo approve: POST /recovery/" + plan.fingerprint();
  }

  /** Runs the plan that was shown. The run refuses if the cluster has changed since then. */
  @PostMapping("/{fingerprint}")
  @ResponseStatus(HttpStatus.ACCEPTED)
  synchronized String start(@PathVariable String fingerprint) {
    if (running != null && !running.ended()) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, running.progress().toString());
    }
    RunbookPlan approved =
        shown
            .find(fingerprint)
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no such plan"));
    running = book.runbook().start(approved);
    return running.progress().toString();
  }

  /** The report once it has ended, and until then how far it is. */
  @GetMapping
  synchronized ResponseEntity<String> state() throws InterruptedException {
    Running<Report> recovery = started();
    return recovery.ended()
        ? ResponseEntity.ok(recovery.await().toString())
        : ResponseEntity.accepted().body(recovery.progress().toString());
  }

  /** Ends it at the next safe point. */
  @DeleteMapping
  synchronized void cancel() {
    started().cancel();
  }

  private Running<Report> started() {
    return Optional.ofNullable(running)
        .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "none was started"));
  }

  @ExceptionHandler
  @ResponseStatus(HttpStatus.CONFLICT)
  String refused(RefusedException refusal) {
    return refusal.code() + ": " + refusal.found() + " " + refusal.next();
  }
}
