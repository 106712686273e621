namespace Actors.Api.Operations;

/// <summary>The address with which links and QR codes start.</summary>
/// <param name="Url">The address, or null if links use the address of each request.</param>
/// <param name="SetInConfiguration">Whether Public:Url sets the address, so that it cannot be changed here.</param>
internal sealed record PublicAddressInfo(string? Url, bool SetInConfiguration);
