namespace Actors.Printing;

/// <summary>The persistent reservations against a member's quota.</summary>
[GenerateSerializer, Alias("actors.printing.quota-state")]
internal sealed class PrintQuotaState
{
    /// <summary>
    /// The sheets reserved for queued prints. The array is uninitialized until the state is first saved.
    /// </summary>
    [Id(0)]
    public ImmutableArray<StoredSheetReservation> Held { get; set; }
}
