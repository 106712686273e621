using System.Text.Json.Nodes;
using Actors.Api.Branding;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>The public page on which citizens subscribe to topics, and its anonymous endpoints.</summary>
internal static class NewsEndpoints
{
    public const string PagePath = "/news";

    private const int MaxRequestBytes = 8 << 10;

    private const string KeyExample = """
        {"endpoint":"https://fcm.googleapis.com/fcm/send/dX1","auth":"BTBZMqHH6r4Tts7J_aSIgg"}
        """;

    private const string SubscriptionExample = """
        {"topicIds":["5f2c9a1e7b40"],"subscription":{"endpoint":"https://fcm.googleapis.com/fcm/send/dX1",
         "keys":{"p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
         "auth":"BTBZMqHH6r4Tts7J_aSIgg"}}}
        """;

    /// <summary>Allows for a public meeting whose audience shares one Wi-Fi network.</summary>
    private static readonly ActionLimit s_saveLimit = ActionLimit.ForRequests("topic-subscriptions", max: 100);

    public static void MapNews(this IEndpointRouteBuilder app)
    {
        app.MapPage(PagePath, "news.html");
        app.MapGet("/news.webmanifest", GetManifest).ExcludeFromDescription();

        var routes = app.MapGroup("/push").WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes));
        routes
            .MapGet("topics", async (TopicStore topics, [AsParameters] PageQuery query, HttpContext http) =>
                (await topics.ListAsync(http.RequestAborted)).Page(query)
            )
            .WithName("listPublicTopics")
            .WithSummary("Lists the topics to which a browser can subscribe without an account.");
        routes
            .MapPut("topic-subscription", SaveAsync)
            .WithExample(SubscriptionExample)
            .WithName("saveTopicSubscription")
            .WithSummary("Sets a browser's public topics. It also receives the messages to everyone.")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        routes
            .MapPost(
                "topic-subscription/lookup",
                (TopicSubscriptionKey key, TopicSubscriptionService service, HttpContext http) =>
                    service.GetAsync(key, http.RequestAborted)
            )
            .WithExample(KeyExample)
            .WithName("getTopicSubscription")
            .WithSummary("Returns a browser's topics and recent messages. It is posted to keep the secret out of URLs.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        routes
            .MapPost("topic-subscription/remove", RemoveAsync)
            .WithExample(KeyExample)
            .WithName("removeTopicSubscription")
            .WithSummary("Deletes a browser's subscription to public topics.")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<SubscribedTopics> SaveAsync(
        TopicSubscriptionRequest body,
        TopicSubscriptionService service,
        ActionLimiter limiter,
        HttpContext http
    )
    {
        await limiter.CountVisitorAsync(http, s_saveLimit);
        var network = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        return await service.SaveAsync(body, network, http.RequestAborted);
    }

    private static async Task<NoContent> RemoveAsync(
        TopicSubscriptionKey key,
        TopicSubscriptionService service,
        CancellationToken cancellationToken
    )
    {
        await service.RemoveAsync(key, cancellationToken);
        return TypedResults.NoContent();
    }

    /// <summary>An iPhone offers push only to a page that was installed with a standalone manifest.</summary>
    private static IResult GetManifest(HttpContext http, OrganisationProvider organisation)
    {
        var manifest = new JsonObject
        {
            ["id"] = PagePath,
            ["name"] = organisation.Current.DefaultLanguage.L("News and alerts"),
            ["start_url"] = PagePath,
            ["scope"] = PagePath,
            ["display"] = "standalone",
        };
        var content = WebAppManifest.Complete(manifest, organisation.Current);
        return BrandEndpoints.Serve(http, content, WebAppManifest.ContentType);
    }
}
