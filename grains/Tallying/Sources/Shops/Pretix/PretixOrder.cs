namespace Actors.Tallying.Sources;

/// <summary>Reads the fields of a pretix order that the doors need.</summary>
/// <remarks>An unreadable field affects only what depends on it, so it cannot hide a cancellation.</remarks>
/// <param name="listId">The list whose scans are read.</param>
/// <param name="readAt">The time to assume for a scan whose own is unreadable.</param>
internal sealed class PretixOrder(PretixValue order, string listId, DateTimeOffset readAt)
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

    public ShopOrder ToShopOrder()
    {
        var positions = order["positions"];
        var tickets = positions.Items.Select(ToTicket).OfType<ShopTicket>().ToList();
        return new(
            order["code"].Text ?? "",
            order["invoice_address"]["name"].Text ?? "",
            order["email"].Text ?? "",
            tickets,
            PretixJson.ToNote(order),
            IsUnreadable: !positions.IsArray
                || tickets.Count < positions.Length
                || tickets.Exists(ticket => ticket.IsPartial)
        );
    }

    private static bool IsTimeLimitOrAbsent(PretixValue value) => value.IsMissingOrNull || value.TimeLimit is not null;

    private static bool HasKnownType(PretixValue checkin) => checkin["type"].Text is null or "entry" or "exit";

    private ShopTicket? ToTicket(PretixValue position)
    {
        if (position["id"].Id is not { } id)
        {
            return null;
        }

        var state = GetState(position);
        var secret = position["secret"].Text;
        if (
            state == ShopTicketState.Unreadable
            || secret is null
            || position["item"].Id is not { } product
            || !IsTimeLimitOrAbsent(position["valid_from"])
            || !IsTimeLimitOrAbsent(position["valid_until"])
        )
        {
            var refusal = state == ShopTicketState.Valid ? ShopTicketState.Unreadable : state;
            return ShopTicket.CreatePartial(id, secret ?? "", refusal);
        }

        var checkins = position["checkins"];
        return new(id, secret, product, state)
        {
            Name = position["attendee_name"].Text ?? "",
            Email = position["attendee_email"].Text ?? "",

            // An unreadable variation matches no product, so the ticket keeps its type.
            VariationId = position["variation"].IsMissingOrNull ? null : position["variation"].Id ?? "",
            DateId = position["subevent"].Id,
            ParentId = position["addon_to"].Id,
            ValidFrom = position["valid_from"].TimeLimit,
            ValidUntil = position["valid_until"].TimeLimit,
            Scans =
            [
                .. checkins
                    .Items.Where(checkin => checkin["list"].Id == listId && HasKnownType(checkin))
                    .Select(ToScan)
                    .OrderBy(scan => scan.Time),
            ],
            HasAllScans = checkins.IsArray && checkins.Items.All(IsReadable),
        };
    }

    private ShopTicketState GetState(PretixValue position)
    {
        // Older versions have neither field.
        var canceled = position["canceled"];
        var blocked = position["blocked"];
        var isClear =
            (canceled.IsFalse || canceled.IsMissing) && (blocked.IsArray || blocked.IsFalse || blocked.IsMissingOrNull);
        var isApproved = order["require_approval"] is { IsFalse: true } or { IsMissing: true };
        return order["status"].Text switch
        {
            _ when canceled.IsTrue => ShopTicketState.Cancelled,
            "c" => ShopTicketState.Cancelled,
            "e" => ShopTicketState.Expired,
            _ when blocked.Length > 0 => ShopTicketState.Blocked,
            _ when !isClear => ShopTicketState.Unreadable,
            null => ShopTicketState.Unreadable,
            "p" => ShopTicketState.Valid,
            "n" when order["valid_if_pending"].IsTrue && isApproved => ShopTicketState.Valid,
            "n" => ShopTicketState.Unpaid,
            // A status that a later version adds must not open the door.
            _ => ShopTicketState.Blocked,
        };
    }

    private bool IsReadable(PretixValue checkin) =>
        checkin["list"].Id is { } list
        && (list != listId || (HasKnownType(checkin) && checkin["datetime"].Time is not null));

    /// <remarks>Older versions have no <c>device_id</c>, and the oldest have only entries and no IDs.</remarks>
    private ShopScan ToScan(PretixValue checkin)
    {
        var isExit = checkin["type"].Text == "exit";
        var time = checkin["datetime"].Time;
        var device = checkin["device_id"];
        var id = checkin["id"].Id ?? string.Create(CultureInfo.InvariantCulture, $"{isExit} {time?.UtcTicks}");
        return new(id, isExit, time ?? readAt, device.Id)
        {
            IsDeviceKnown = device.Id is not null || device.Json.ValueKind is JsonValueKind.Null,
        };
    }
}
