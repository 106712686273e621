namespace Actors.Api.Tallying.Doors;

/// <summary>The pass that the desk has issued.</summary>
/// <param name="IsEmailQueued">False if there is no address or no mail server.</param>
public sealed record IssuedPass(Guid CertificateId, bool IsEmailQueued);
