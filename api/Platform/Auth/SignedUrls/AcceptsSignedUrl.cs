namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: Publik may authenticate with a <see cref="SignedUrl"/>.</summary>
internal sealed record AcceptsSignedUrl;
