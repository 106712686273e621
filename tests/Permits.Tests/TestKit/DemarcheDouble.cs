using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>
/// A fake GraphQL API of démarche numérique over real HTTP, with one procedure and a clock of its own. Like the real
/// one, it orders lists by time and number, includes items at the requested time, and reports errors with status 200.
/// </summary>
public sealed class DemarcheDouble : IAsyncDisposable
{
    public const int ProcedureNumber = 4321;
    public const string Token = "planted-demarche-token";
    public const string DraftRevision = "draft";

    private const string Dossiers = "dossiers";
    private const string PendingDeletions = "pendingDeletedDossiers";
    private const string Deletions = "deletedDossiers";

    private readonly Lock _lock = new();
    private readonly Dictionary<int, Item> _items = [];
    private readonly ConcurrentQueue<JsonNode> _receivedVariables = new();
    private readonly WebApplication _app = LoopbackServer.Create();

    public Uri Address => new(_app.Urls.Single());

    /// <summary>The source's time, which dates changes and responses.</summary>
    public DateTimeOffset Now { get; set; } = new(2026, 1, 5, 8, 0, 0, TimeSpan.Zero);

    /// <summary>When the procedure was published, or null while it is a draft.</summary>
    public DateTimeOffset? PublishedAt { get; set; } = new(2025, 1, 1, 8, 0, 0, TimeSpan.Zero);

    /// <summary>A hook that runs before each request, with its index. It returns true if it has responded.</summary>
    public Func<int, HttpContext, Task<bool>> InterceptRequest { get; set; } = (_, _) => Task.FromResult(false);

    /// <summary>A hook that can change each GraphQL response before it is sent.</summary>
    public Action<JsonObject> ChangeResponse { get; set; } = _ => { };

    /// <summary>The variables of the queries received so far.</summary>
    public IReadOnlyList<JsonNode> ReceivedVariables => [.. _receivedVariables];

    public static async Task<DemarcheDouble> StartAsync()
    {
        var server = new DemarcheDouble();
        server._app.MapPost("/api/v2/graphql", server.HandleRequestAsync);
        await server._app.StartAsync();
        return server;
    }

    /// <summary>Returns the response to a query that failed as a whole.</summary>
    public static JsonObject CreateError(string code, string message) =>
        new()
        {
            ["errors"] = new JsonArray(
                new JsonObject
                {
                    ["message"] = message,
                    ["extensions"] = new JsonObject { ["code"] = code },
                }
            ),
            ["data"] = null,
        };

    /// <summary>Creates, changes or restores a dossier.</summary>
    public void Put(DemarcheDossier dossier)
    {
        var node = dossier.Json.DeepClone();
        node["dateDerniereModification"] = FormatNow();
        Move(dossier, Dossiers, node);
    }

    public void MoveToBin(DemarcheDossier dossier, string reason = "user_request") =>
        Move(dossier, PendingDeletions, CreateDeletion(dossier, reason));

    public void Delete(DemarcheDossier dossier, string reason = "user_request") =>
        Move(dossier, Deletions, CreateDeletion(dossier, reason));

    /// <summary>Removes a dossier without a trace, as publishing does with test dossiers.</summary>
    public void Destroy(DemarcheDossier dossier)
    {
        lock (_lock)
        {
            _items.Remove(dossier.Number);
        }
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static JsonArray Describe(string section) =>
        new(
            new DemarcheDossier().Json[section]!.AsArray().Select(item => CreateDescriptor(item!)).ToArray<JsonNode?>()
        );

    private static JsonObject CreateDescriptor(JsonNode champ) =>
        new()
        {
            ["__typename"] = champ["date"] is null ? "TextChampDescriptor" : "DateChampDescriptor",
            ["id"] = (string?)champ["champDescriptorId"],
            ["label"] = (string?)champ["label"],
        };

    private string FormatNow() =>
        Now.ToOffset(TimeSpan.FromHours(1)).ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture);

    private JsonObject CreateDeletion(DemarcheDossier dossier, string reason) =>
        new()
        {
            ["number"] = dossier.Number,
            ["state"] = (string?)dossier.Json["state"],
            ["reason"] = reason,
            ["dateSupression"] = FormatNow(),
        };

    private void Move(DemarcheDossier dossier, string list, JsonNode node)
    {
        lock (_lock)
        {
            _items[dossier.Number] = new Item(list, Now, $"{Now.UtcTicks:D19};{dossier.Number:D10}", node);
        }
    }

    private async Task HandleRequestAsync(HttpContext http)
    {
        var request = (await JsonNode.ParseAsync(http.Request.Body, cancellationToken: http.RequestAborted))!;
        var index = _receivedVariables.Count;
        _receivedVariables.Enqueue(request["variables"]!.DeepClone());
        http.Response.Headers.Date = Now.ToString("R", CultureInfo.InvariantCulture);
        http.Response.ContentType = "application/json; charset=utf-8";
        if (await InterceptRequest(index, http))
        {
            return;
        }

        if (http.Request.Headers.Authorization != $"Bearer {Token}")
        {
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return;
        }

        var response = Execute((string)request["query"]!, request["variables"]!);
        ChangeResponse(response);
        await http.Response.WriteAsync(response.ToJsonString(), http.RequestAborted);
    }

    private JsonObject Execute(string query, JsonNode variables)
    {
        if ((int?)variables["demarcheNumber"] != ProcedureNumber)
        {
            return CreateError("not_found", "Demarche not found");
        }

        string[] lists = [Dossiers, PendingDeletions, Deletions];
        var list = lists.Single(name => query.Contains($" {name}(", StringComparison.Ordinal));
        var procedure = new JsonObject { [list] = CreatePage(list, variables) };
        if (query.Contains("draftRevision", StringComparison.Ordinal))
        {
            var publishedAt = PublishedAt?.ToString("O", CultureInfo.InvariantCulture);
            procedure["state"] = publishedAt is null ? "brouillon" : "publiee";
            procedure["datePublication"] = publishedAt;
            procedure["draftRevision"] = new JsonObject { ["id"] = DraftRevision };
            procedure["revisions"] = new JsonArray(new JsonObject { ["datePublication"] = publishedAt });
        }

        if (query.Contains("activeRevision", StringComparison.Ordinal))
        {
            procedure["title"] = "Market stalls";
            procedure["activeRevision"] = new JsonObject
            {
                ["champDescriptors"] = Describe("champs"),
                ["annotationDescriptors"] = Describe("annotations"),
            };
        }

        return new JsonObject { ["data"] = new JsonObject { ["demarche"] = procedure } };
    }

    private JsonObject CreatePage(string list, JsonNode variables)
    {
        var since = (DateTimeOffset?)(variables["updatedSince"] ?? variables["deletedSince"]);
        var after = (string?)variables["after"] ?? "";
        var size = (int)(variables["first"] ?? variables["last"])!;
        lock (_lock)
        {
            var found = _items
                .Values.Where(item => item.List == list && (since is null || item.At >= since))
                .Where(item => string.CompareOrdinal(item.Position, after) > 0)
                .OrderBy(item => item.Position, StringComparer.Ordinal)
                .ToList();
            var page = found.Take(size).ToList();
            return new JsonObject
            {
                ["pageInfo"] = new JsonObject
                {
                    ["hasNextPage"] = found.Count > size,
                    ["endCursor"] = page.LastOrDefault()?.Position,
                },
                ["nodes"] = new JsonArray(page.Select(item => item.Node.DeepClone()).ToArray<JsonNode?>()),
            };
        }
    }

    private sealed record Item(string List, DateTimeOffset At, string Position, JsonNode Node);
}
