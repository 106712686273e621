namespace Actors.Api.Tallying.Doors;

/// <summary>The result of a request to renew a walk-in's ticket.</summary>
/// <param name="Renewed">Whether this request changed the ticket. Either way, the check-in decides who enters.</param>
/// <param name="FullSession">The figures of the ticket's new session if that is now overbooked, or null.</param>
public sealed record WalkInRenewal(bool Renewed, FullSession? FullSession = null);
