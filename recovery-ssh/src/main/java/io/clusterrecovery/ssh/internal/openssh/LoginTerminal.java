package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Printable;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Writes to the terminal at which ssh asks. Each method returns false if this process has none. */
record LoginTerminal(File device) {
  private static final String ERASE_LINE = "\r\u001b[K";

  /** Writes nothing, because the question of another login may be on the screen. */
  boolean isThere() {
    return write("");
  }

  /** Begins a dialog. A line of progress may be there, without its end. */
  boolean announce(String host) {
    return write(ERASE_LINE) && show("Logging in to %s with ssh.\n".formatted(host));
  }

  boolean show(String text) {
    return write(Printable.lines(text));
  }

  private boolean write(String text) {
    if (!device.exists()) {
      return false;
    }
    try (OutputStream terminal = new FileOutputStream(device, true)) {
      terminal.write(text.getBytes(UTF_8));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
