using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>The identity provider answered with an earlier login, which may be another person's.</summary>
internal sealed class ReusedLoginException(string message, long ageSeconds) : AuthenticationFailureException(message)
{
    public long AgeSeconds => ageSeconds;
}
