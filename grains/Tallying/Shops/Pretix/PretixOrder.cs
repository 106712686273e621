namespace Actors.Tallying;

/// <summary>The fields of a pretix order that the doors need.</summary>
internal sealed record PretixOrder(
    string Code,
    string Status,
    PretixOrder.Position[] Positions,
    string? Email = null,
    PretixOrder.Address? InvoiceAddress = null,
    bool ValidIfPending = false,
    bool RequireApproval = false,
    bool CheckinAttention = false,
    string? CheckinText = null
)
{
    private const string OrderFields =
        "code status email invoice_address.name valid_if_pending require_approval checkin_attention checkin_text";
    private const string PositionFields =
        "id secret item variation subevent addon_to attendee_name attendee_email canceled blocked "
        + "valid_from valid_until checkins";

    /// <summary>
    /// <c>include</c> keeps postal addresses, answers and the buyer's secret link out of Actors. <c>exclude</c> also
    /// saves pretix some queries. Test orders are left out, because their deletion cannot be noticed.
    /// </summary>
    public static string Query { get; } =
        "testmode=false&include_canceled_positions=true&exclude=fees&exclude=payments&exclude=refunds"
        + string.Concat(OrderFields.Split(' ').Select(name => $"&include={name}"))
        + string.Concat(PositionFields.Split(' ').Select(name => $"&include=positions.{name}"));

    /// <summary>Maps an order with its scans on one list. A malformed order is marked as unreadable.</summary>
    public static ShopOrder Read(JsonElement json, string listId)
    {
        var order = PretixJson.Read<PretixOrder>(json);
        if (order is null || order.Positions.Any(position => position is null))
        {
            return new(PretixJson.Read<Identity>(json)?.Code ?? "?", "", "", [], IsUnreadable: true);
        }

        return new(
            order.Code,
            order.InvoiceAddress?.Name ?? "",
            order.Email ?? "",
            [.. order.Positions.Select(position => order.ToTicket(position, listId))],
            PretixJson.ToNote(order.CheckinAttention, order.CheckinText)
        );
    }

    private ShopTicket ToTicket(Position position, string listId) =>
        new($"{position.Id}", position.Secret, $"{position.Item}", GetState(position))
        {
            Name = position.AttendeeName ?? "",
            Email = position.AttendeeEmail ?? "",
            VariationId = position.Variation?.ToString(),
            DateId = position.Subevent?.ToString(),
            ParentId = position.AddonTo?.ToString(),
            ValidFrom = position.ValidFrom?.ToUniversalTime(),
            ValidUntil = position.ValidUntil?.ToUniversalTime(),
            Scans =
            [
                .. position
                    .Checkins.Where(scan => scan is { Type: "entry" or "exit" } && $"{scan.List}" == listId)
                    .OrderBy(scan => scan.Datetime)
                    .Select(scan => scan.ToScan()),
            ],
        };

    private ShopTicketState GetState(Position position) =>
        Status switch
        {
            _ when position.Canceled => ShopTicketState.Cancelled,
            "c" => ShopTicketState.Cancelled,
            "e" => ShopTicketState.Expired,
            _ when position.Blocked is [_, ..] => ShopTicketState.Blocked,
            "p" => ShopTicketState.Valid,
            "n" when ValidIfPending && !RequireApproval => ShopTicketState.Valid,
            "n" => ShopTicketState.Unpaid,
            // A status that a later version adds must not open the door.
            _ => ShopTicketState.Blocked,
        };

    /// <summary>A ticket.</summary>
    internal sealed record Position(
        long Id,
        string Secret,
        long Item,
        Checkin[] Checkins,
        long? Variation = null,
        long? Subevent = null,
        long? AddonTo = null,
        string? AttendeeName = null,
        string? AttendeeEmail = null,
        bool Canceled = false,
        JsonElement[]? Blocked = null,
        DateTimeOffset? ValidFrom = null,
        DateTimeOffset? ValidUntil = null
    );

    /// <summary>A successful scan on any list.</summary>
    /// <param name="DeviceId">Required, because our own scans would count twice without it.</param>
    internal sealed record Checkin(long Id, long List, string Type, DateTimeOffset Datetime, long? DeviceId)
    {
        public ShopScan ToScan() => new($"{Id}", Type == "exit", Datetime.ToUniversalTime(), DeviceId?.ToString());
    }

    /// <summary>The invoice address.</summary>
    internal sealed record Address(string? Name = null);

    private sealed record Identity(string Code);
}
