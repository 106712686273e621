namespace Actors.TestKit;

/// <summary>An order of <see cref="FakePretix"/>. Change it in <see cref="FakePretixEvent.Change"/>.</summary>
public sealed class FakePretixOrder(string code, DateTimeOffset created)
{
    public const string Paid = "p";
    public const string Pending = "n";
    public const string Expired = "e";
    public const string Canceled = "c";

    public string Code => code;

    public DateTimeOffset Created { get; set; } = created;

    public DateTimeOffset LastModified { get; set; } = created;

    public string Status { get; set; } = Paid;

    public string? Email { get; set; }

    public string Locale { get; set; } = "en";

    public string? InvoiceName { get; set; }

    public bool ValidIfPending { get; set; }

    public bool RequireApproval { get; set; }

    public bool TestMode { get; set; }

    public bool CheckinAttention { get; set; }

    public string? CheckinText { get; set; }

    /// <summary>Edits the order's JSON before it is sent, to make it malformed.</summary>
    public Action<JsonObject>? Corrupt { get; set; }

    public ImmutableList<FakePretixTicket> Tickets { get; internal set; } = [];
}
