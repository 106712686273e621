using System.Net;
using System.Net.Sockets;
using static Actors.Tallying.PretixRequest;

namespace Actors.Tallying;

/// <summary>
/// Calls pretix as a check-in device (https://docs.pretix.eu/dev/api/). Except to annul a scan, it uses only the
/// routes that the security profile "pretixSCAN" allows.
/// </summary>
internal sealed class PretixShop(PretixHttp http, OrganisationProvider organisation) : IShop
{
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
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden or HttpStatusCode.NotFound => null,
            _ => response.Expect<Device>(),
        };
        if (
            device is not { Name.Length: <= 400 }
            || !PretixSetUpCode.IsToken(device.ApiToken)
            || !PretixSetUpCode.IsToken(device.Organizer)
        )
        {
            throw new ShopException(ShopFailure.InvalidAnswer);
        }

        var canAnnul = device.SecurityProfile is null or "full";
        return new(code.Url, device.Organizer, device.ApiToken, $"{device.DeviceId}", device.Name, canAnnul);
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
        var events = await ListAsync<PretixEvent>(access, path, MaxEventPages, cancellationToken);
        return [.. events.Select(found => found.ToEvent(Language))];
    }

    public async Task<ShopList[]> ListCheckInListsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    )
    {
        var path = EventPath(access, eventId);
        var response = await http.SendAsync(access, new($"{path}/"), cancellationToken);
        var source = response.Expect<PretixEvent>();

        var questionsPath = $"{path}/questions/?ask_during_checkin=true";
        var questions = await ListAsync<Question>(access, questionsPath, MaxPages, cancellationToken);
        var questionedProducts = questions.SelectMany(question => question.Items).ToArray();

        var listsPath = $"{path}/checkinlists/?{PretixCheckinList.Query}";
        var lists = await ListAsync<PretixCheckinList>(access, listsPath, MaxPages, cancellationToken);
        return [.. lists.Select(list => list.ToShopList(source, questionedProducts, Language))];
    }

    public async Task<ShopProduct[]> ListProductsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    )
    {
        var path = $"{EventPath(access, eventId)}/items/?ordering=id";
        var items = await ListAsync<PretixItem>(access, path, MaxPages, cancellationToken);
        return [.. items.SelectMany(item => item.ToProducts(Language))];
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

        var page = response.Expect<PretixPage>();
        var generatedAt = response.GeneratedAt ?? throw new ShopException(ShopFailure.InvalidAnswer);
        var hasMore = page is { Next: not null, Results.Length: > 0 };
        var orders = page.Results.Select(order => PretixOrder.Read(order, link.ListId)).ToList();
        if (position.LooksBack())
        {
            var newest = await ReadFirstPageAsync();
            orders = [.. newest.Orders.UnionBy(orders, order => order.Code, StringComparer.Ordinal)];
        }

        return new(orders, PretixJson.Write(position.Advance(generatedAt, hasMore)), hasMore, page.Count);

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

        return (response.Status, PretixJson.Read<Outcome>(response.Body)?.Status) switch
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
        PretixJson.Read<string?[]>(response.Body) is [{ } message]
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

    /// <summary>Reads the first pages of a list, and skips malformed rows.</summary>
    private async Task<List<T>> ListAsync<T>(
        ShopAccess access,
        string path,
        int maxPages,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_listTimeout);
        try
        {
            List<T> rows = [];
            var hasMore = true;
            for (var number = 1; hasMore && number <= maxPages; number++)
            {
                var response = await http.SendAsync(access, new($"{path}&page={number}"), timeout.Token);
                var page = response.Expect<PretixPage>();
                rows.AddRange(page.Results.Select(PretixJson.Read<T>).OfType<T>());
                hasMore = page.Next is not null;
            }

            return rows;
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ShopException(ShopFailure.Unreachable, innerException: exception);
        }
    }

    private sealed record Device(
        string Organizer,
        string ApiToken,
        long DeviceId,
        string Name,
        string? SecurityProfile = null
    );

    private sealed record Question(long[] Items);

    private sealed record Outcome(string Status);
}
