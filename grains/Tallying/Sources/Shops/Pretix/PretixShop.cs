using System.Net;
using System.Net.Sockets;
using static Actors.Tallying.Sources.PretixRequest;

namespace Actors.Tallying.Sources;

/// <summary>
/// Calls pretix as a check-in device (https://docs.pretix.eu/dev/api/). Except to annul a scan, it uses only the
/// routes that the security profile "pretixSCAN" allows.
/// </summary>
internal sealed class PretixShop(PretixHttp http, OrganisationProvider organisation) : IShop
{
    /// <summary>The most events, check-in lists, or products with their variations.</summary>
    public const int MaxListRows = 10_000;

    private const int MaxEventPages = 10;
    private const int MaxPages = 60;
    private static readonly TimeSpan s_listTimeout = TimeSpan.FromSeconds(20);

    private string Language => organisation.Current.DefaultLanguage.Code;

    public async Task<ShopAccess> ConnectAsync(string setUpCode, CancellationToken cancellationToken)
    {
        var code = PretixSetUpCode.Parse(setUpCode) ?? throw new ShopException(ShopFailure.InvalidCode);
        var response = await InitializeAsync(code, cancellationToken);
        var device = response.Status switch
        {
            HttpStatusCode.BadRequest when response.Has("token") => throw new ShopException(ShopFailure.CodeRefused),
            // The route is public, so these come from another kind of server.
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden or HttpStatusCode.NotFound => default,
            _ => response.ExpectObject(),
        };
        var token = device["api_token"].Text ?? "";
        var organizer = device["organizer"].Text ?? "";
        if (
            !PretixSetUpCode.IsToken(token)
            || !PretixSetUpCode.IsToken(organizer)
            || device["device_id"].Id is not { } id
        )
        {
            throw new ShopException(ShopFailure.InvalidAnswer);
        }

        var canAnnul = device["security_profile"].Text is null or "full";
        return new(code.Url, organizer, token, id, device["name"].Translate(Language), canAnnul);
    }

    public async Task RevokeAsync(ShopAccess access, CancellationToken cancellationToken)
    {
        var response = await http.SendAsync(access, new("device/revoke", Body: new()), cancellationToken);
        if (response.Status is not (HttpStatusCode.OK or HttpStatusCode.Unauthorized))
        {
            throw response.ToException();
        }
    }

    public async Task<ShopEvent[]> ListEventsAsync(ShopAccess access, CancellationToken cancellationToken)
    {
        var path = $"{OrganizerPath(access)}/events/?ordering=-date_from";
        return await ListAsync<ShopEvent>(
            access,
            path,
            MaxEventPages,
            row => [new PretixEvent(row).ToEvent(Language)],
            cancellationToken
        );
    }

    public async Task<ShopList[]> ListCheckInListsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    )
    {
        var path = EventPath(access, eventId);
        var response = await http.SendAsync(access, new($"{path}/"), cancellationToken);
        var source = new PretixEvent(response.ExpectObject());

        var questionsPath = $"{path}/questions/?ask_during_checkin=true";
        var products = await ListAsync<string>(
            access,
            questionsPath,
            MaxPages,
            row => row["items"].Items.Select(item => item.Id),
            cancellationToken
        );
        var questioned = products.ToHashSet(StringComparer.Ordinal);

        var listsPath = $"{path}/checkinlists/?{PretixCheckinList.Query}";
        return await ListAsync<ShopList>(
            access,
            listsPath,
            MaxPages,
            row => [new PretixCheckinList(row, source, questioned).ToShopList(Language)],
            cancellationToken
        );
    }

    public async Task<ShopProduct[]> ListProductsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    )
    {
        var path = $"{EventPath(access, eventId)}/items/?ordering=id";
        return await ListAsync<ShopProduct>(
            access,
            path,
            MaxPages,
            row => PretixItem.ToProducts(row, Language),
            cancellationToken
        );
    }

    public async Task<ShopOrderPage> ReadOrdersAsync(ShopLink link, string? cursor, CancellationToken cancellationToken)
    {
        var position = PretixCursor.Parse(cursor);
        var path = $"{EventPath(link.Access, link.EventId)}/orders/?{position.ToQuery()}&{PretixOrder.Query}";
        var response = await http.SendAsync(link.Access, new(path), cancellationToken);
        if (response.Status == HttpStatusCode.NotFound && response.Has("detail") && position.Page > 1)
        {
            // The page no longer exists, for example because pretix was restored from a backup.
            return await ReadFirstPageAsync();
        }

        var page = PretixPage.Read(response);
        var generatedAt = response.GeneratedAt ?? throw new ShopException(ShopFailure.InvalidAnswer);
        var orders = page.Rows.Select(row => new PretixOrder(row, link.ListId, generatedAt).ToShopOrder()).ToList();
        if (position.LooksBack())
        {
            var newest = await ReadFirstPageAsync();
            var codes = newest.Orders.Select(order => order.Code).ToHashSet(StringComparer.Ordinal);
            orders =
            [
                .. newest.Orders,
                .. orders.Where(order => order.Code.Length == 0 || !codes.Contains(order.Code)),
            ];
        }

        return new(orders, PretixJson.Write(position.Advance(generatedAt, page.HasMore)), page.HasMore, page.Total);

        Task<ShopOrderPage> ReadFirstPageAsync() =>
            ReadOrdersAsync(link, PretixJson.Write(position with { Page = 1 }), cancellationToken);
    }

    public async Task<bool> SendScanAsync(ShopLink link, OutgoingShopScan scan, CancellationToken cancellationToken)
    {
        // The other route for scans needs the barcode, of which only a hash is stored.
        var list = $"{EventPath(link.Access, link.EventId)}/checkinlists/{Escape(link.ListId)}";
        var path = $"{list}/positions/{Escape(scan.TicketId)}/redeem/";
        var body = new
        {
            Type = scan.IsExit ? "exit" : "entry",
            Datetime = scan.Time.UtcDateTime,
            Nonce = scan.Id,
            Force = true,
            QuestionsSupported = false,
            CanceledSupported = true,
        };
        // An annulment frees the nonce, and then only the key stops a repeat from checking the ticket in again.
        var key = $"{scan.Id}-{Escape(link.ListId)}";
        var response = await http.SendAsync(link.Access, new(path, body, key), cancellationToken);
        if (response.Status is HttpStatusCode.Forbidden or HttpStatusCode.Conflict)
        {
            // For a day, the key would replay a 403 after access was restored, and give 409 after pretix crashed.
            response = await http.SendAsync(link.Access, new(path, body), cancellationToken);
        }

        return (response.Status, response.Body["status"].Text) switch
        {
            (HttpStatusCode.Created or HttpStatusCode.OK, "ok") => true,
            (HttpStatusCode.OK or HttpStatusCode.BadRequest or HttpStatusCode.NotFound, not null) => false,
            _ => throw response.ToException(),
        };
    }

    public async Task<bool> AnnulScanAsync(
        ShopLink link,
        Guid scanId,
        DateTimeOffset undoneAt,
        CancellationToken cancellationToken
    )
    {
        var path = $"{OrganizerPath(link.Access)}/checkinrpc/annul/";
        var body = new
        {
            Lists = new[] { long.Parse(link.ListId) },
            Nonce = scanId,
            Datetime = undoneAt.UtcDateTime,
        };
        var response = await http.SendAsync(link.Access, new(path, body), cancellationToken);
        return response.Status switch
        {
            HttpStatusCode.OK when response.Has("status") => true,
            HttpStatusCode.BadRequest when response.Has("lists") => throw new ShopException(ShopFailure.NotFound),
            HttpStatusCode.BadRequest => IsAlreadyAnnulled(response),
            // The device's profile forbids it, or another device sent the scan.
            HttpStatusCode.Forbidden or HttpStatusCode.NotFound => false,
            _ => throw response.ToException(),
        };
    }

    /// <summary>pretix has no code for this case, but it does not translate the message.</summary>
    private static bool IsAlreadyAnnulled(PretixResponse response) =>
        response.Body.Items.FirstOrDefault().Text is { } message
        && message.Contains("unsuccessful", StringComparison.Ordinal);

    private async Task<PretixResponse> InitializeAsync(PretixSetUpCode code, CancellationToken cancellationToken)
    {
        var body = new
        {
            code.Token,
            HardwareBrand = "Actors",
            HardwareModel = "Server",
            SoftwareBrand = "Actors",
            SoftwareVersion = typeof(PretixShop).Assembly.GetName().Version?.ToString(3),
        };
        try
        {
            return await http.SendAsync(code.Url, token: null, new("device/initialize", body), cancellationToken);
        }
        catch (ShopException exception)
            when (exception.Failure is ShopFailure.Unreachable
                && exception.GetBaseException() is SocketException { SocketErrorCode: SocketError.HostNotFound }
            )
        {
            // The name is unknown or private. Once connected, the same error more likely means an outage.
            throw new ShopException(ShopFailure.AddressRefused, innerException: exception);
        }
    }

    /// <summary>Reads the first pages of a list, within one memory limit for all of them.</summary>
    /// <param name="read">Converts a row. Null stands for something unreadable, and is skipped.</param>
    private async Task<T[]> ListAsync<T>(
        ShopAccess access,
        string path,
        int maxPages,
        Func<PretixValue, IEnumerable<T?>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_listTimeout);
        try
        {
            List<T> rows = [];
            var tokens = 0;
            var hasMore = true;
            for (var number = 1; hasMore && number <= maxPages; number++)
            {
                var response = await http.SendAsync(access, new($"{path}&page={number}"), timeout.Token);
                var page = PretixPage.Read(response);
                rows.AddRange(page.Rows.SelectMany(read).OfType<T>().Take(MaxListRows + 1));
                tokens += response.Content.Tokens;
                if (rows.Count > MaxListRows || tokens > PretixJson.MaxTokens)
                {
                    throw new ShopException(ShopFailure.InvalidAnswer);
                }

                hasMore = page.HasMore;
            }

            return [.. rows];
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ShopException(ShopFailure.Unreachable, innerException: exception);
        }
    }
}
