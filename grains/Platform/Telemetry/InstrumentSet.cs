namespace Actors;

/// <summary>A service with counters that is created at startup, so that their initial zero is exported.</summary>
public sealed record InstrumentSet(Type Service);
