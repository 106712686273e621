using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Sources;

/// <summary>Endpoints for a campaign's connection to a ticket shop.</summary>
internal static class ShopEndpoints
{
    public static void MapShop(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Ticket shop");
        MapStatus(campaign.MapGroup("").RequireCampaignScope(TallyScopes.Read));

        var commands = campaign
            .MapGroup("")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status502BadGateway);
        MapSetup(commands.MapGroup("").RequireCampaignScope(TallyScopes.Admin));
        commands
            .MapPost("shop/sync", SynchroniseAsync)
            .AsLongRunning()
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("synchroniseShop")
            .WithAuditAction(TallyAudit.SynchroniseShop)
            .WithSummary("Starts a synchronisation now. With allOrders, it also retries the orders with a problem.");
    }

    private static void MapStatus(RouteGroupBuilder campaign)
    {
        campaign
            .MapGet("shop", (HttpContext http, Caller caller, ShopStatusService shops, string slug) =>
                shops.GetAsync(caller, slug, http.GetStaffApiLanguage(), http.RequestAborted)
            )
            .WithName("getShop")
            .WithSummary("Returns the state of the connection to pretix, its backlog and its errors.");
        campaign
            .MapGet("shop/order-problems", ListOrderProblemsAsync)
            .WithName("listShopOrderProblems")
            .WithSummary("Lists the orders that were skipped, or applied only in part.");
        campaign
            .MapGet("shop/scan-problems", ListScanProblemsAsync)
            .WithName("listShopScanProblems")
            .WithSummary("Lists the scans and undos that the shop has not accepted.");
    }

    private static void MapSetup(RouteGroupBuilder campaign)
    {
        campaign
            .MapPut("shop/device", SetDeviceAsync)
            .WithName("setShopDevice")
            .WithAuditAction(TallyAudit.SetShopDevice)
            .WithSummary("Redeems the set-up code of a pretix device, which replaces any earlier device.");
        campaign
            .MapGet("shop/events", ListEventsAsync)
            .WithName("listShopEvents")
            .WithSummary("Lists the shop's events that the device may read.");
        campaign
            .MapGet("shop/events/{eventId}/lists", ListCheckInListsAsync)
            .WithName("listShopCheckInLists")
            .WithSummary("Lists the check-in lists of one of the shop's events.");
        campaign
            .MapPost("shop/preview", PreviewAsync)
            .AsLongRunning()
            .WithName("previewShop")
            .WithAuditAction(TallyAudit.PreviewShop)
            .WithSummary("Returns what connecting a check-in list would do. Changes nothing.");
        campaign
            .MapPut("shop", ConnectAsync)
            .WithName("connectShop")
            .WithAuditAction(TallyAudit.ConnectShop)
            .WithSummary("Connects a check-in list, and loads its tickets in the background.");
        campaign
            .MapDelete("shop", DisconnectAsync)
            .WithName("disconnectShop")
            .WithAuditAction(TallyAudit.DisconnectShop)
            .WithSummary("Stops the synchronisation. Scans that are still waiting are not sent.")
            .WithDescription(
                "deleteTickets deletes the tickets that the connection added. "
                    + "keepDevice lets you connect another list without a new set-up code."
            );
    }

    private static Task<ListPage<ShopOrderNotice>> ListOrderProblemsAsync(
        HttpContext http,
        Caller caller,
        ShopStatusService shops,
        string slug,
        [AsParameters] ListQuery query
    ) => shops.ListOrderProblemsAsync(caller, slug, query, http.GetStaffApiLanguage(), http.RequestAborted);

    private static Task<ListPage<ShopScanNotice>> ListScanProblemsAsync(
        HttpContext http,
        Caller caller,
        ShopStatusService shops,
        string slug,
        [AsParameters] ListQuery query
    ) => shops.ListScanProblemsAsync(caller, slug, query, http.GetStaffApiLanguage(), http.RequestAborted);

    private static async Task<NoContent> SetDeviceAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        ShopDeviceRequest body
    )
    {
        await shops.SetShopDeviceAsync(caller, slug, body);
        return TypedResults.NoContent();
    }

    private static async Task<ListPage<ShopEvent>> ListEventsAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        [AsParameters] PageQuery query
    ) => (await shops.ListEventsAsync(caller, slug)).Page(query);

    private static async Task<ListPage<ShopListView>> ListCheckInListsAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        string eventId,
        [AsParameters] PageQuery query
    ) => (await shops.ListCheckInListsAsync(caller, slug, eventId)).Page(query);

    private static Task<ShopPreviewView> PreviewAsync(
        HttpContext http,
        Caller caller,
        ShopSetupService shops,
        string slug,
        ShopChoiceRequest body
    ) => shops.PreviewAsync(caller, slug, body, http.GetStaffApiLanguage());

    private static async Task<Accepted> ConnectAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        ShopChoiceRequest body
    )
    {
        await shops.ConnectShopAsync(caller, slug, body);
        return Accept(slug);
    }

    private static async Task<Accepted> SynchroniseAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        bool allOrders = false
    )
    {
        await shops.SynchroniseShopAsync(caller, slug, allOrders);
        return Accept(slug);
    }

    private static async Task<Accepted> DisconnectAsync(
        Caller caller,
        ShopSetupService shops,
        string slug,
        bool deleteTickets = false,
        bool keepDevice = false
    )
    {
        await shops.DisconnectShopAsync(caller, slug, deleteTickets, keepDevice);
        return Accept(slug);
    }

    private static Accepted Accept(string slug) => TypedResults.Accepted($"/api/campaigns/{slug}/shop");
}
