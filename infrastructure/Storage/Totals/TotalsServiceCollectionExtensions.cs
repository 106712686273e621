namespace Actors.Storage;

/// <summary>Registers the totals.</summary>
public static class TotalsServiceCollectionExtensions
{
    /// <summary>Call it after registering the database.</summary>
    public static IServiceCollection AddTotals(this IServiceCollection services) =>
        services
            .AddSingleton<TotalReader>()
            .AddSingleton(provider => new Totals(
                provider.GetRequiredService<Tables>().JsonRowsSql,
                provider.GetService<PublicOptions>() ?? new()
            ));
}
