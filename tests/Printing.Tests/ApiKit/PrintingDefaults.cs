using Actors.Api.Printing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.ApiKit;

/// <summary>Shares the PDF workers between the APIs of a test process.</summary>
internal sealed class PrintingDefaults : ModuleDefaults
{
    // The workers exit with this process, which closes their standard input.
    private static readonly PdfCheckerPool s_pdfCheckers = new(
        TimeProvider.System,
        NullLogger<PdfCheckerPool>.Instance
    );

    public override void AddApiServices(IServiceCollection services) => services.AddSingleton(s_pdfCheckers);

    // Otherwise, bUnit's container would supply default values.
    public override void AddComponentServices(IServiceCollection services, IServiceProvider api) =>
        services.AddSingleton(api.GetRequiredService<IOptions<PrintingOptions>>());
}
