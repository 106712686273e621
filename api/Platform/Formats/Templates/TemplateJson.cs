using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Api.Formats;

/// <summary>
/// Deserialises JSON that a form engine's templates produced, as described in docs/how-to/publik.md. Keys can be flat,
/// an empty field counts as omitted, booleans and numbers are converted to and from text, and the values can be
/// wrapped in a whole form.
/// </summary>
/// <remarks>
/// A value that is meant for a known property is either used or refused. Only unknown properties are ignored.
/// </remarks>
/// <param name="invalid">The problem to report for a value that cannot be used.</param>
public sealed class TemplateJson(JsonSerializerOptions options, Problem invalid)
{
    private const string PostDataKey = "extra";
    private const string FormAnswersKey = "fields";

    /// <summary>The keys that describe a form, and that have another meaning in our requests.</summary>
    private static readonly string[] s_formKeys = ["id", "url", "user"];

    /// <summary>Returns the value of a text such as Python's <c>True</c> and <c>False</c>, or null.</summary>
    public static bool? ParseBoolean(string? text) => bool.TryParse(text, out var value) ? value : null;

    /// <summary>Returns the value of a JSON string, or null for any other node.</summary>
    public static string? GetText(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;

    /// <exception cref="ProblemException">A value cannot be used.</exception>
    /// <exception cref="JsonException">A property is missing or has the wrong structure.</exception>
    /// <exception cref="ArgumentException">An object has the same property twice.</exception>
    public T Deserialize<T>(JsonObject body)
        where T : class
    {
        var fields = GetFields(typeof(T));
        var tree = new FlatKeyTree(invalid);
        foreach (var (key, value) in UnwrapPostData(body))
        {
            var path = key.TrimStart('/').Split('/');
            if (fields.TryGetValue(Simplify(path[0]), out var property))
            {
                tree.Add([property.Name, .. path[1..]], value);
            }
            else if (!FlatKeyTree.IsEmpty(value))
            {
                ThrowIfSeparatorIsWrong(key, fields);
            }
        }

        var normalised = new JsonObject();
        foreach (var (name, value) in tree.Root)
        {
            if (Normalise(fields[Simplify(name)], value, tree) is { } usable)
            {
                normalised[name] = usable.DeepClone();
            }
        }

        return normalised.Deserialize<T>(options)!;
    }

    /// <summary>
    /// Returns the members of a body and of its <c>extra</c> object. An action that sends the whole form puts its POST
    /// data there.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, JsonNode?>> UnwrapPostData(JsonObject body)
    {
        if (body[PostDataKey] is not JsonObject postData)
        {
            return body;
        }

        var isForm = body.ContainsKey(FormAnswersKey);
        return body.Where(member => !isForm || !s_formKeys.Contains(member.Key, StringComparer.Ordinal))
            .Concat(postData);
    }

    /// <summary>Converts a JSON string, number or boolean to text. Returns null for any other node.</summary>
    private static string? ToText(JsonNode? node) =>
        node is JsonValue value ? GetText(value) ?? value.ToJsonString() : null;

    /// <summary>Removes case and word separators, so that <c>Validity-End</c> matches <c>validity_end</c>.</summary>
    private static string Simplify(string name) =>
        string.Concat(name.Where(character => character is not ('_' or '-') && !char.IsWhiteSpace(character)))
            .ToUpperInvariant();

    private static bool IsList(Type type) => type.IsAssignableTo(typeof(IEnumerable<string>));

    private static T? FindAttribute<T>(JsonPropertyInfo property)
        where T : Attribute => (property.AttributeProvider as MemberInfo)?.GetCustomAttribute<T>();

    private static string ShortenIfAllowed(JsonPropertyInfo property, string text) =>
        FindAttribute<ShortenToFitAttribute>(property) is { } fit
            ? DisplayText.Fit(text, FindAttribute<StringLengthAttribute>(property)!.MaximumLength, fit.IsMultiline)
            : text;

    /// <summary>Returns a type's properties by each of their simplified names.</summary>
    private Dictionary<string, JsonPropertyInfo> GetFields(Type type)
    {
        var fields = new Dictionary<string, JsonPropertyInfo>(StringComparer.Ordinal);

        // The properties without a member are the aliases of those with one.
        var properties = options.GetTypeInfo(type).Properties.Where(item => item.AttributeProvider is not null);
        foreach (var property in properties)
        {
            var aliases = FindAttribute<AlternativeNamesAttribute>(property)?.Names ?? [];
            foreach (var name in aliases.Append(property.Name))
            {
                fields[Simplify(name)] = property;
            }
        }

        return fields;
    }

    /// <summary>Refuses keys such as <c>data.plate</c> and <c>data[plate]</c>, whose values would be lost.</summary>
    private void ThrowIfSeparatorIsWrong(string key, Dictionary<string, JsonPropertyInfo> fields)
    {
        var start = string.Concat(key.TakeWhile(character => character is not ('.' or '[' or '\\')));
        if (fields.TryGetValue(Simplify(start), out var property))
        {
            throw new ProblemException(
                invalid,
                Translatable("Separate the parts of a key with a slash, as in '{field}/name'.", property.Name)
            );
        }
    }

    /// <summary>Converts a value to the JSON type of its property. Returns null if it counts as omitted.</summary>
    private JsonNode? Normalise(JsonPropertyInfo property, JsonNode? value, FlatKeyTree tree)
    {
        if (value is null || FlatKeyTree.IsEmpty(value))
        {
            return FindAttribute<KeepEmptyTextAttribute>(property) is null ? null : value;
        }

        var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
        if (type == typeof(bool))
        {
            return NormaliseBoolean(property, value);
        }

        if (type == typeof(int) || type == typeof(long))
        {
            return NormaliseInteger(property, value);
        }

        if (type == typeof(string))
        {
            return ToText(value) is { } text
                ? JsonValue.Create(ShortenIfAllowed(property, text))
                : throw new ProblemException(invalid, Translatable("'{field}' must be text.", property.Name));
        }

        if (IsList(type))
        {
            return NormaliseList(property, value);
        }

        if (value is JsonObject members)
        {
            tree.RestoreListsBelow(members);
        }

        return value;
    }

    private JsonNode NormaliseBoolean(JsonPropertyInfo property, JsonNode value)
    {
        if (value.GetValueKind() is JsonValueKind.True or JsonValueKind.False)
        {
            return value;
        }

        return ParseBoolean(GetText(value)) is { } parsed
            ? JsonValue.Create(parsed)
            : throw new ProblemException(invalid, Translatable("{name} must be true or false.", property.Name));
    }

    private JsonValue NormaliseInteger(JsonPropertyInfo property, JsonNode value) =>
        long.TryParse(ToText(value), NumberStyles.Integer, CultureInfo.InvariantCulture, out var parsed)
            ? JsonValue.Create(parsed)
            : throw new ProblemException(invalid, Translatable("{name} must be a whole number.", property.Name));

    private JsonNode? NormaliseList(JsonPropertyInfo property, JsonNode value)
    {
        // A name can be a number. A barcode cannot, because a number has lost its leading zeros.
        var holdsNames = property.CustomConverter is NamesConverter;
        Func<JsonNode?, string?> readItem = holdsNames ? ToText : GetText;
        if (readItem(value) is { } text)
        {
            // The converter of names splits the text itself.
            JsonNode single = JsonValue.Create(text);
            return holdsNames ? single : new JsonArray(single);
        }

        var items = value is JsonObject members ? FlatKeyTree.ToList(members) : value as JsonArray;
        if (items is null || items.Any(item => item is not null && readItem(item) is null))
        {
            throw new ProblemException(invalid, Translatable("'{field}' must be a list of texts.", property.Name));
        }

        // An empty list can remove stored values. A list of empty form fields must not do that.
        JsonNode?[] filled =
        [
            .. items.Where(item => !FlatKeyTree.IsEmpty(item)).Select(item => JsonValue.Create(readItem(item))),
        ];
        return filled.Length == 0 && items.Count > 0 ? null : new JsonArray(filled);
    }
}
