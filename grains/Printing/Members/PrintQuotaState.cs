namespace Actors.Printing;

/// <summary>The persistent reservations against a member's quota.</summary>
[GenerateSerializer, Alias("actors.printing.quota-state")]
internal sealed class PrintQuotaState
{
    /// <summary>The reservations of queued prints. The array is <c>default</c> until the first write.</summary>
    [Id(0)]
    public ImmutableArray<HeldSheets> Held { get; set; }
}
