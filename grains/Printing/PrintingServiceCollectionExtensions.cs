namespace Actors.Printing;

/// <summary>Registers the services for printing.</summary>
internal static class PrintingServiceCollectionExtensions
{
    /// <summary>Adds the metrics and background jobs for printing to a silo.</summary>
    public static void AddPrinting(this IServiceCollection services) =>
        services.AddSingleton<PrintingInstruments>().AddHostedService<FileCleanUp>().AddHostedService<PrintBackfill>();
}
