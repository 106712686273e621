namespace Actors.Tallying;

/// <summary>The dependencies that all <see cref="CampaignGossip"/> instances on a silo share.</summary>
/// <param name="SiloId">A random ID that identifies the silo until it restarts.</param>
internal sealed record GossipContext(
    Guid SiloId,
    IGrainFactory Grains,
    ITallyLog TallyLog,
    TimeProvider Time,
    TallyingInstruments Instruments,
    ILogger Logger
);
