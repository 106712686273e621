using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Actors.Api.Operations;

/// <summary>Times the calls of hub methods.</summary>
internal sealed class SlowHubCallFilter(SlowRequests slow) : IHubFilter
{
    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        // Blazor's own calls only queue an event, or carry a part of an upload.
        var hub = invocationContext.Hub.GetType();
        if (hub.Assembly == typeof(CircuitHandler).Assembly)
        {
            return await next(invocationContext);
        }

        using var timer = RequestTimer.Start(TimeProvider.System);
        try
        {
            return await next(invocationContext);
        }
        finally
        {
            if (slow.StopAndCheck(timer))
            {
                // The client may spell the name in any case, so use the method's own.
                slow.Add($"{hub.Name}.{invocationContext.HubMethod.Name}", timer);
            }
        }
    }
}
