namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that tickets are changed only through <see cref="Tickets"/>.</summary>
public sealed class TicketEntryPointTests
{
    private static readonly string[] s_grains =
    [
        nameof(CertificateGrain),
        nameof(CertificateIssuerGrain),
        nameof(TicketReplacementGrain),
    ];

    /// <summary>Any class may read, and write to the scan log. Every other method is restricted, also a new one.</summary>
    private static readonly (string Type, string Method)[] s_openMethods =
    [
        (nameof(ICertificateGrain), nameof(ICertificateGrain.GetAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.ReadMetadataAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.ScanAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.UpdateStaysAsync)),
        (nameof(ICertificateGrain), nameof(ICertificateGrain.ClearStayAsync)),
        (nameof(ITicketReplacementGrain), nameof(ITicketReplacementGrain.UndoAsync)),
        (nameof(ITicketReplacementGrain), nameof(ITicketReplacementGrain.MovePassagesAsync)),
    ];

    [Fact]
    public void TicketChangingGrainMethods_AreCalledOnlyByTickets()
    {
        var interfaces = Array.ConvertAll(s_grains, grain => $"I{grain}");

        var callers = CompiledCode.ListCallers(call =>
            interfaces.Contains(call.Type) && !s_openMethods.Contains((call.Type, call.Method))
        );

        Assert.Equal([nameof(Tickets)], callers.Except(s_grains));
    }
}
