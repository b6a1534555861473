package io.clusterrecovery.testkit.internal.lab;

/** The parts of a lab that is up. */
public record StartedLab(
    LabPlan plan,
    LabFrame frame,
    LabHosts hosts,
    Kubeadm kubeadm,
    LabAws aws,
    LabClients clients,
    LabControllers controllers) {}
