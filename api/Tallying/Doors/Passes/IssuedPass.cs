namespace Actors.Api.Tallying.Doors;

/// <summary>The pass that the desk has issued.</summary>
/// <param name="IsEmailQueued">False if there is no address or no mail server.</param>
/// <param name="FullSession">Null unless the ticket is for a session that is now overbooked.</param>
public sealed record IssuedPass(Guid CertificateId, bool IsEmailQueued, FullSession? FullSession = null);
