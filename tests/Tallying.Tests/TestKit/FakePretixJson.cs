namespace Actors.TestKit;

/// <summary>The JSON shapes of <see cref="FakePretix"/>.</summary>
internal static class FakePretixJson
{
    public static object Of(FakePretixEvent source) =>
        new
        {
            slug = source.Slug,
            name = new { en = source.Name },
            date_from = source.Start,
            has_subevents = !source.Dates.IsEmpty,
            testmode = false,
            timezone = "UTC",
        };

    public static object Of(FakePretixDate date) =>
        new
        {
            id = date.Id,
            name = new { en = date.Name },
            date_from = date.Start,
        };

    public static object Of(FakePretixProduct product) =>
        new
        {
            id = product.Id,
            name = new { en = product.Name },
            active = true,
            admission = product.IsAdmission,
            checkin_attention = product.CheckinAttention,
            checkin_text = product.CheckinText,
            variations = Array.Empty<object>(),
        };

    public static object Of(FakePretixList list, FakePretixRequest request) =>
        new
        {
            id = list.Id,
            name = list.Name,
            all_products = list.Products is null,
            limit_products = (list.Products ?? []).Select(product => product.Id),
            subevent = list.Date is { } date && request.Query("expand").Contains("subevent") ? Of(date) : list.Date?.Id,
            include_pending = list.IncludePending,
            allow_multiple_entries = list.AllowMultipleEntries,
            allow_entry_after_exit = list.AllowEntryAfterExit,
            exit_all_at = list.ExitAllAt,
            addon_match = list.AddonMatch,
            rules = JsonNode.Parse(list.Rules),
        };

    public static object Of(FakePretixOrder order, FakePretixRequest request)
    {
        var withCanceled = request.Query("include_canceled_positions") == "true";
        var fields = new
        {
            code = order.Code,
            status = order.Status,
            testmode = order.TestMode,
            secret = "link-of-the-buyer",
            email = order.Email,
            phone = "+33199000000",
            locale = order.Locale,
            datetime = order.Created,
            last_modified = order.LastModified,
            valid_if_pending = order.ValidIfPending,
            require_approval = order.RequireApproval,
            checkin_attention = order.CheckinAttention,
            checkin_text = order.CheckinText,
            invoice_address = order.InvoiceName is null ? null : new { name = order.InvoiceName, street = "1 Quay" },
            positions = order.Tickets.Where(ticket => withCanceled || !ticket.IsCanceled).Select(Of),
        };
        var json = JsonSerializer.SerializeToNode(fields)!.AsObject();
        if (request.Query("include") is { Count: > 0 } included)
        {
            KeepOnly(json, [.. included.OfType<string>()]);
        }

        order.Corrupt?.Invoke(json);
        return json;
    }

    public static object Of(FakePretixCheckin scan) =>
        new
        {
            id = scan.Id,
            list = scan.ListId,
            type = scan.Type,
            datetime = scan.Time.UtcDateTime,
            // The database key, which differs from the number that the device knows.
            device = scan.DeviceId + 1_000,
            device_id = scan.DeviceId,
            auto_checked_in = false,
        };

    private static object Of(FakePretixTicket ticket) =>
        new
        {
            id = ticket.Id,
            positionid = ticket.Order.Tickets.IndexOf(ticket) + 1,
            item = ticket.Product.Id,
            secret = ticket.Secret,
            attendee_name = ticket.Name,
            attendee_name_parts = ticket.Name is null
                ? new object()
                : new { _scheme = "full", full_name = ticket.Name },
            attendee_email = ticket.Email,
            company = ticket.Company,
            seat = ticket.Seat is null ? null : new { name = ticket.Seat },
            canceled = ticket.IsCanceled,
            blocked = ticket.IsBlocked ? new[] { "admin" } : null,
            subevent = ticket.Date?.Id,
            addon_to = ticket.AddonTo?.Id,
            valid_from = ticket.ValidFrom,
            valid_until = ticket.ValidUntil,
            checkins = ticket.Checkins.Reverse().Select(Of),
        };

    /// <summary>Applies <c>include</c>, where a name with more than one dot matches nothing.</summary>
    private static void KeepOnly(JsonObject json, IReadOnlyList<string> included)
    {
        foreach (var (name, value) in json.Where(field => !included.Contains(field.Key)).ToList())
        {
            var nested = included
                .Select(path => path.Split('.'))
                .Where(path => path.Length == 2 && path[0] == name)
                .Select(path => path[1])
                .ToList();
            if (nested.Count == 0)
            {
                json.Remove(name);
                continue;
            }

            JsonNode?[] children = value is JsonArray array ? [.. array] : [value];
            foreach (var child in children.OfType<JsonObject>())
            {
                KeepOnly(child, nested);
            }
        }
    }
}
