namespace Actors.Operations;

/// <summary>A period in which a silo waited for the database. Ages need no synchronised clocks.</summary>
/// <param name="StartAge">How long ago it began.</param>
/// <param name="EndAge">How long ago it ended. It is about zero if the silo is still waiting.</param>
[GenerateSerializer, Immutable, Alias("actors.operations.database-wait")]
public sealed record DatabaseWait(TimeSpan StartAge, TimeSpan EndAge);
