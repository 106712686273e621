using System.Runtime.InteropServices;

namespace Actors.Api.Hubs;

/// <summary>
/// Counts the parsed arguments of a hub call against the <see cref="BodyBudget"/> while the call runs.
/// </summary>
internal sealed class HubCallBudget(BodyBudget budget) : IHubFilter
{
    /// <summary>
    /// The most memory that one byte of JSON can take once parsed. A JsonElement stores the text plus 12 bytes per
    /// value. In the array <c>[0,0,…]</c>, every 2 bytes therefore take 14.
    /// </summary>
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
        lease.SetHeldBytes(ParsedBytesPerByte * bytes);
        return await next(invocationContext);
    }
}
