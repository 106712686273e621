using Microsoft.AspNetCore.Diagnostics;

namespace Actors.Api.Auth;

/// <summary>Audits the requests that pass their route's authorization but are then denied by a service.</summary>
internal sealed class DenialAuditHandler(AuditTrail audit) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(
        HttpContext httpContext,
        Exception exception,
        CancellationToken cancellationToken
    )
    {
        if (exception is ProblemException rejection && httpContext.User.Identity is { IsAuthenticated: true })
        {
            await audit.AddDenialAsync(Caller.From(httpContext.User).WithRequest(httpContext), rejection);
        }

        return false;
    }
}
