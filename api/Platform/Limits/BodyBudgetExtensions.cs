namespace Actors.Api.Limits;

/// <summary>Counts request bodies against the <see cref="BodyBudget"/>.</summary>
public static class BodyBudgetExtensions
{
    /// <summary>
    /// Gives each request with a large body a <see cref="BodyLease"/>. The lease lasts until the request completes,
    /// because the parsed body stays in memory until then.
    /// </summary>
    public static void UseBodyBudget(this IApplicationBuilder app)
    {
        var budget = app.ApplicationServices.GetRequiredService<BodyBudget>();
        app.Use((http, next) => MayNeedLease(http) ? InvokeWithLeaseAsync(http, next, budget) : next(http));
    }

    /// <inheritdoc cref="BodyLease.SetHeldBytes"/>
    public static void HoldBodyBytes(this HttpContext http, long bytes) =>
        http.Features.Get<BodyLease>()?.SetHeldBytes(bytes);

    private static bool MayNeedLease(HttpContext http) =>
        http.Request.ContentLength is null or > BodyBudget.MaxUncountedBytes && BodyTimeouts.HasBody(http);

    private static async Task InvokeWithLeaseAsync(HttpContext http, RequestDelegate next, BodyBudget budget)
    {
        using var lease = new BodyLease(budget, http);
        http.Features.Set(lease);
        await next(http);
    }
}
