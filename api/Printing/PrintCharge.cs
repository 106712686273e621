namespace Actors.Api.Printing;

/// <summary>A print that was charged to a member's quota.</summary>
public sealed record PrintCharge(Guid Id, DateTimeOffset At, int Sheets, bool IsRefunded);
