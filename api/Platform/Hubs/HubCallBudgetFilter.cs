using System.Runtime.InteropServices;

namespace Actors.Api.Hubs;

/// <summary>
/// Counts the parsed arguments of a hub call against the <see cref="BodyBudget"/> while the call runs.
/// </summary>
internal sealed class HubCallBudgetFilter(BodyBudget budget) : IHubFilter
{
    /// <summary>
    /// How many bytes of memory one byte of JSON can take after parsing. A JsonElement stores the text plus 12 bytes
    /// per value. The worst case is <c>[0,0,…]</c>, where 2 bytes of text take 14 bytes.
    /// </summary>
    private const int MemoryPerJsonByte = 7;

    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        var bytes = invocationContext
            .HubMethodArguments.OfType<JsonElement>()
            .Sum(argument => JsonMarshal.GetRawUtf8Value(argument).Length);
        using var lease = new BodyLease(budget, invocationContext.Context.GetHttpContext()!);
        lease.SetHeldBytes(MemoryPerJsonByte * bytes);
        return await next(invocationContext);
    }
}
