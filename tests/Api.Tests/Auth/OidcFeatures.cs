namespace Actors.Api.Tests.Auth;

internal sealed record OidcFeatures(
    bool AlwaysSendsAuthTime = false,
    bool PushedRequests = false,
    bool EndSession = true
);
