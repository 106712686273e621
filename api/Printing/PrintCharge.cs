namespace Actors.Api.Printing;

/// <summary>A print that was charged to a member's quota.</summary>
/// <param name="Released">The part of the sheets that staff released beyond the limit.</param>
public sealed record PrintCharge(Guid Id, DateTimeOffset At, int Sheets, bool IsRefunded, int Released)
{
    internal static PrintCharge From(PrintRecord print) =>
        new(print.Id, print.At, print.Sheets, print.IsRefunded, print.Released);
}
