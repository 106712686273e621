using Actors.Api.Operations;

namespace Actors.Api.Printing;

/// <summary>Adds printing to the system status, the readiness probe and the proxy check.</summary>
internal static class PrintingOperations
{
    public static void AddPrintingOperations(this IServiceCollection services)
    {
        services.AddSingleton<StatusCheck, ConverterStatusCheck>();
        services.AddSingleton<StatusCheck, TerminalStatusCheck>();
        services.AddResponsePart<StoredStatus, TerminalFaults>();
        services.AddSingleton(
            new JobSignInAdvice(
                nameof(PrintMailbox),
                Translatable("Printing by email has stopped, because signing in to the mailbox fails."),
                Translatable("Check the Mailbox settings, and whether the password or secret has expired.")
            )
        );
        services.AddSingleton<IReadinessDetail, PrintingReadinessDetail>();
        services.AddResponsePart<ReadinessResponse, PrintingReadiness>();
        services.AddSingleton(provider => new UploadLimit(
            PrintingGrainModule.Product,
            provider.GetRequiredService<IOptions<PrintingOptions>>().Value.MaxSize
        ));
    }
}
