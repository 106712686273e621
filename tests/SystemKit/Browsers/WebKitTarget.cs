namespace Actors.SystemKit;

/// <summary>
/// The page that WebKit's inspector protocol addresses. Its commands and responses travel inside messages of the
/// <c>Target</c> domain, and its ID changes when a navigation moves it to another process.
/// </summary>
internal sealed class WebKitTarget
{
    private volatile string? _id;

    /// <summary>Whether the browser has announced the page.</summary>
    public bool IsKnown => _id is not null;

    public JsonObject Wrap(JsonObject command) =>
        new()
        {
            ["id"] = (int)command["id"]!,
            ["method"] = "Target.sendMessageToTarget",
            ["params"] = new JsonObject { ["targetId"] = _id, ["message"] = command.ToJsonString() },
        };

    /// <summary>Returns the page's message or a delivery error, or null for any other message.</summary>
    public JsonNode? Unwrap(JsonNode message)
    {
        var parameters = message["params"];
        switch ((string?)message["method"])
        {
            case "Target.dispatchMessageFromTarget":
                return JsonNode.Parse((string)parameters!["message"]!);
            case "Target.didCommitProvisionalTarget":
                _id = (string?)parameters!["newTargetId"];
                return null;
            case "Target.targetCreated" when IsCurrentPage(parameters!["targetInfo"]!):
                _id = (string?)parameters["targetInfo"]!["targetId"];
                return null;
            default:
                return message["error"] is null ? null : message;
        }
    }

    private static bool IsCurrentPage(JsonNode target) =>
        (string?)target["type"] == "page" && (bool?)target["isProvisional"] is not true;
}
