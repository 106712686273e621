namespace Actors.Platform.Tests.Auth;

/// <summary>The optional OpenID Connect features that the test provider supports.</summary>
internal sealed record OidcFeatures(
    bool AlwaysSendsAuthTime = false,
    bool UsesPushedAuthorizationRequests = false,
    bool HasEndSessionEndpoint = true
);
