namespace Actors.Api.Operations;

/// <summary>A public address to save.</summary>
/// <param name="Url">An address without a path, such as <c>https://actors.example.org</c>.</param>
internal sealed record PublicAddressRequest(string Url);
