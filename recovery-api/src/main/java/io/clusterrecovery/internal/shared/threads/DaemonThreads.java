package io.clusterrecovery.internal.shared.threads;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Makes named threads that do not keep the caller's program from ending. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static ThreadFactory named(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  public static Thread start(String name, Runnable work) {
    Thread thread = named(name).newThread(work);
    thread.start();
    return thread;
  }

  /** {@return an executor that starts a thread for each task, and so needs no shutdown} */
  public static Executor perTask(String name) {
    return work -> start(name, work);
  }
}
