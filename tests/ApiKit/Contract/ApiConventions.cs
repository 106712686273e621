using System.Text.RegularExpressions;

namespace Actors.ApiKit;

/// <summary>The rules of docs/reference/api.md, as far as an OpenAPI document shows them.</summary>
/// <remarks><see cref="ContractHandler"/> checks that the responses then match the document.</remarks>
public static partial class ApiConventions
{
    private const string JsonType = "application/json";

    private static readonly string[] s_otherPaging = ["after", "before", "page", "pageSize", "perPage", "take"];

    private static readonly string[] s_objectNames =
    [
        "certificate",
        "reader",
        "ticket",
        "event",
        "meeting",
        "terminal",
        "account",
        "webhook",
    ];

    /// <summary>Returns one sentence for each violation.</summary>
    public static IEnumerable<string> Check(ApiDocument document)
    {
        Func<ApiOperation, IEnumerable<string>>[] rules = [CheckNames, CheckList, CheckWrite, CheckBodies, CheckErrors];
        var inOperations =
            from operation in document.Operations
            from rule in rules
            from violation in rule(operation)
            select $"{operation}: {violation}";
        var inSchemas =
            from schema in document.Schemas
            from violation in CheckMembers(schema.Value!)
            select $"{schema.Key}: {violation}";
        return inOperations.Concat(inSchemas).Concat(CheckPathParameters(document)).Distinct(StringComparer.Ordinal);
    }

    private static IEnumerable<string> CheckNames(ApiOperation operation)
    {
        if (!KebabCasePathRegex().IsMatch(operation.Path))
        {
            yield return "write the path in kebab-case.";
        }

        if (
            !CamelCaseRegex().IsMatch((string?)operation.Json["operationId"] ?? "") || operation.Json["summary"] is null
        )
        {
            yield return "give it a camelCase name and a summary.";
        }

        foreach (var parameter in GetParameters(operation))
        {
            if (CheckName((string)parameter["name"]!, parameter["schema"]) is { } violation)
            {
                yield return violation;
            }
        }
    }

    private static string? CheckName(string name, JsonNode? schema)
    {
        if (!CamelCaseRegex().IsMatch(name))
        {
            return $"write '{name}' in camelCase.";
        }

        var value = schema?["items"] ?? schema;
        var isIdentifier =
            (string?)value?["format"] is "uuid" || (s_objectNames.Contains(name) && HasType(value, "string"));
        return IdentifierFormatRegex().IsMatch(name) || (isIdentifier && !IdentifierNameRegex().IsMatch(name))
            ? $"name the identifier '{name}' id, or after its object, as in certificateId."
            : null;
    }

    private static IEnumerable<string> CheckMembers(JsonNode schema)
    {
        foreach (var (name, member) in GetMembers(schema))
        {
            if (member is not JsonObject || (member["type"] ?? member["$ref"] ?? member["oneOf"]) is null)
            {
                yield return $"give '{name}' a type.";
            }
            else if (CheckName(name, member) is { } violation)
            {
                yield return violation;
            }
        }
    }

    private static IEnumerable<string> CheckList(ApiOperation operation)
    {
        var parameters = GetParameters(operation).Select(parameter => (string)parameter["name"]!).ToHashSet();
        foreach (var name in s_otherPaging.Where(parameters.Contains))
        {
            yield return $"page with offset or cursor, not with '{name}'.";
        }

        if (operation.Responses["200"]?["content"]?[JsonType]?["schema"] is not { } reference)
        {
            yield break;
        }

        var schema = operation.Document.Resolve(reference);
        var members = GetMembers(schema);
        var isRead = operation.Method is "GET";
        var isCollection =
            HasType(schema, "array")
            || members.ContainsKey("items")
            || (isRead && members.Count == 1 && HasType(members[0], "array"))
            || parameters.Overlaps(["offset", "cursor", "limit"]);

        // A search that is posted, to keep names out of URLs, has no paging parameters in its query.
        var isList = members.ContainsKey("total") && (!isRead || parameters.IsSupersetOf(["offset", "limit"]));
        var isFeed = members.ContainsKey("cursor") && parameters.IsSupersetOf(["cursor", "limit"]);
        if (isCollection && !(members.ContainsKey("items") && (isList ^ isFeed)))
        {
            yield return "return {items, total} for offset and limit, or {items, cursor} for cursor and limit.";
        }
    }

    private static IEnumerable<string> CheckWrite(ApiOperation operation)
    {
        var successes = operation.Responses.Select(response => response.Key).Where(status => status[0] is '2').ToList();
        if (
            operation.Method is "DELETE"
            && (successes is not (["204"] or ["202"]) || operation.Json["requestBody"] is not null)
        )
        {
            yield return "a deletion takes no body, and answers 204, or 202 if it is long work.";
        }

        var isCreation =
            operation.Method is "POST"
            && operation.Document.Operations.Any(other =>
                other.Method is "GET" && LastParameterRegex().Replace(other.Path, "/") == $"{operation.Path}/"
            );
        if (isCreation && !successes.Exists(status => status is "201" or "202"))
        {
            yield return "a creation answers 201, or 202 if it is long work.";
        }

        foreach (var status in successes.Where(status => status is "201" or "202"))
        {
            if (operation.Responses[status]!["headers"]?["Location"] is null)
            {
                yield return $"{status} needs a Location header.";
            }
        }
    }

    private static IEnumerable<string> CheckBodies(ApiOperation operation)
    {
        if (
            !operation.Responses.Any(response => response.Key[0] is '2' or '3')
            || (operation.Responses["200"] is { } success && success["content"] is null)
        )
        {
            yield return "declare the successful response and its body.";
        }

        if (operation.Json["requestBody"]?["content"]?[JsonType]?["schema"] is { } reference)
        {
            var body = operation.Document.Resolve(reference["items"] ?? reference);
            if (
                body["properties"] is not null
                && body["additionalProperties"]?.GetValueKind() is not JsonValueKind.False
            )
            {
                yield return "refuse unknown members.";
            }
        }

        var inlineSchemas = operation
            .Responses.Select(response => response.Value)
            .Append(operation.Json["requestBody"])
            .Select(message => message?["content"]?[JsonType]?["schema"])
            .OfType<JsonNode>();
        foreach (var violation in inlineSchemas.SelectMany(CheckMembers))
        {
            yield return violation;
        }
    }

    private static IEnumerable<string> CheckErrors(ApiOperation operation)
    {
        foreach (var (status, response) in operation.Responses.Where(response => response.Key[0] is '4' or '5'))
        {
            string[] needed = status is "400" ? ["code", "errors"] : ["code"];
            var schema = response!["content"]?["application/problem+json"]?["schema"] ?? new JsonObject();
            var required = operation.Document.Resolve(schema)["required"]?.AsArray().GetValues<string>() ?? [];
            if (needed.Except(required, StringComparer.Ordinal).Any())
            {
                yield return $"{status} must be problem details with {string.Join(" and ", needed)}.";
            }
        }
    }

    /// <summary>Generators create one indexer for each position in a path, so it can have only one name.</summary>
    private static IEnumerable<string> CheckPathParameters(ApiDocument document) =>
        from operation in document.Operations
        from parameter in ParameterRegex().Matches(operation.Path)
        group parameter.Value by operation.Path[..parameter.Index] into position
        let names = position.Distinct(StringComparer.Ordinal).ToList()
        where names.Count > 1
        select $"{position.Key}: use one name instead of {string.Join(" and ", names)}.";

    private static IEnumerable<JsonNode> GetParameters(ApiOperation operation) =>
        (operation.Json["parameters"]?.AsArray() ?? [])
            .OfType<JsonNode>()
            .Where(parameter => (string?)parameter["in"] is "path" or "query");

    private static JsonObject GetMembers(JsonNode schema) => schema["properties"]?.AsObject() ?? [];

    private static bool HasType(JsonNode? schema, string type) =>
        schema?["type"] is JsonArray types
            ? types.GetValues<string>().Contains(type)
            : (string?)schema?["type"] == type;

    [GeneratedRegex("^[a-z][a-zA-Z0-9]*$", RegexOptions.NonBacktracking)]
    private static partial Regex CamelCaseRegex();

    [GeneratedRegex(@"^(?:[a-z0-9/.-]|\{\w+\})+$", RegexOptions.NonBacktracking)]
    private static partial Regex KebabCasePathRegex();

    [GeneratedRegex("(?:^[ug]|[UG])uids?$", RegexOptions.NonBacktracking)]
    private static partial Regex IdentifierFormatRegex();

    [GeneratedRegex("(?:^i|I)ds?$", RegexOptions.NonBacktracking)]
    private static partial Regex IdentifierNameRegex();

    [GeneratedRegex(@"\{\w+\}", RegexOptions.NonBacktracking)]
    private static partial Regex ParameterRegex();

    [GeneratedRegex(@"/\{\w+\}$", RegexOptions.NonBacktracking)]
    private static partial Regex LastParameterRegex();
}
