package io.clusterrecovery.etcd.internal.hold;

import io.clusterrecovery.Hazard;

/**
 * A reason why controllers wait for a person. The record of a hold stores it.
 *
 * @param subject the first object in danger
 * @param words the danger, and what to do about it
 */
public record HeldDanger(Hazard.Kind kind, String subject, String words) {}
