using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Staff endpoints for the public topics.</summary>
internal static class TopicEndpoints
{
    private const string Example = """{"name":"Road works"}""";

    public static void MapTopics(this IEndpointRouteBuilder app)
    {
        var reads = app.MapGroup("/api/push").RequireEitherScope(PushScopes.Send, PushScopes.Manage);
        reads
            .MapGet("topics", (Caller caller, TopicService service, [AsParameters] ListQuery query, HttpContext http) =>
                service.ListTopicsAsync(caller, query, http.RequestAborted)
            )
            .WithName("listPushTopics")
            .WithSummary("Lists the public topics with their numbers of devices.");
        reads
            .MapGet("topics/{topicId}", (Caller caller, TopicService service, string topicId, HttpContext http) =>
                service.GetTopicAsync(caller, topicId, http.RequestAborted)
            )
            .WithName("getPushTopic")
            .WithSummary("Returns a public topic with its number of devices.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        reads
            .MapGet("everyone", (Caller caller, TopicService service, HttpContext http) =>
                service.CountEveryoneAsync(caller, http.RequestAborted)
            )
            .WithName("countPushDevices")
            .WithSummary("Counts the devices that a message to everyone would address.");
        reads
            .MapGet(
                "messages/{reference}/failures",
                async (
                    Caller caller,
                    TopicService service,
                    string reference,
                    [AsParameters] PageQuery query,
                    HttpContext http
                ) => (await service.ListFailuresAsync(caller, reference, http.RequestAborted)).Page(query)
            )
            .WithName("listPushFailures")
            .WithSummary("Counts the public subscribers that a message has not reached, by reason.");

        var writes = app.MapGroup("/api/push")
            .RequireScope(PushScopes.Send)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes));
        writes
            .MapPost("topics", CreateAsync)
            .WithExample(Example)
            .WithName("createPushTopic")
            .WithAuditAction(PushAudit.CreateTopic)
            .WithSummary("Creates a topic, which the public home page then offers. There can be 50.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        writes
            .MapPut(
                "topics/{topicId}",
                (Caller caller, TopicService service, string topicId, TopicRequest body, HttpContext http) =>
                    service.RenameTopicAsync(caller, topicId, body, http.RequestAborted)
            )
            .WithExample(Example)
            .WithName("renamePushTopic")
            .WithAuditAction(PushAudit.RenameTopic)
            .WithSummary("Renames a public topic. It keeps its subscribers.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        writes
            .MapDelete("topics/{topicId}", RemoveAsync)
            .WithName("removePushTopic")
            .WithAuditAction(PushAudit.RemoveTopic)
            .WithSummary("Removes a topic and ends its scheduled messages. Subscribers still get those to everyone.")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<Created<ListedTopic>> CreateAsync(
        Caller caller,
        TopicService service,
        TopicRequest body,
        CancellationToken cancellationToken
    )
    {
        var topic = await service.CreateTopicAsync(caller, body, cancellationToken);
        return TypedResults.Created($"/api/push/topics/{topic.Id}", topic);
    }

    private static async Task<NoContent> RemoveAsync(Caller caller, TopicService service, string topicId)
    {
        await service.RemoveTopicAsync(caller, topicId);
        return TypedResults.NoContent();
    }
}
