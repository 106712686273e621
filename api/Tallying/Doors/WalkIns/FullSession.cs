namespace Actors.Api.Tallying.Doors;

/// <summary>A session that has no place left for a walk-in. It is a warning, and refuses no one.</summary>
/// <param name="Places">The number of places that the session has.</param>
/// <param name="Taken">The places that are taken, held or offered.</param>
/// <param name="Awaited">Those of them that are held for people who have not come.</param>
public sealed record FullSession(int Places, int Taken, int Awaited);
