/**
 * The validator's logic for one lane, as a pure function of the events received: no clock, no network, no Kafka. {@link
 * health.countersign.validator.lane.LaneStateMachine} processes each event and returns the resulting output. All its
 * state is stored in a {@link health.countersign.validator.lane.LaneStateKeyValueStore}.
 */
package health.countersign.validator.lane;
