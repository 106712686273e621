using System.Runtime.InteropServices;

namespace Actors.Api.Hubs;

/// <summary>Charges the parsed arguments of a hub call to the <see cref="BodyBudget"/> while the call runs.</summary>
internal sealed class HubCallBudget(BodyBudget budget) : IHubFilter
{
    /// <summary>A JsonElement keeps its text, and 12 bytes for each token, which can be as short as "0,".</summary>
    private const int ParsedBytesPerByte = 7;

    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        var bytes = invocationContext
            .HubMethodArguments.OfType<JsonElement>()
            .Sum(argument => JsonMarshal.GetRawUtf8Value(argument).Length);
        using var lease = new BodyLease(budget, invocationContext.Context.GetHttpContext()!);
        lease.Hold(ParsedBytesPerByte * bytes);
        return await next(invocationContext);
    }
}
