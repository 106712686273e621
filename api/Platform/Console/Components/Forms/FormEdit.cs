using System.Text.Json.Nodes;

namespace Actors.Api.StaffConsole.Components;

/// <summary>Lets a form save only what was changed in it, so that it keeps what others change while it is open.</summary>
/// <remarks>
/// Values are compared as JSON. Each property of a record and each entry of a dictionary is a field, and a list is one
/// field. The caller reads the current values just before it saves, which is not atomic: if the owner of the record
/// accepts a partial change, send it <see cref="GetChanges"/>.
/// </remarks>
/// <typeparam name="T">The values of the form, usually as the request that saves them.</typeparam>
/// <param name="stored">What was stored when the form was filled.</param>
/// <param name="shown">
/// What the form would have sent then. It differs if a field rounds its value, or shows a default in place of none.
/// </param>
public sealed class FormEdit<T>(T stored, T shown)
{
    private readonly JsonNode? _stored = ToJson(stored);
    private readonly JsonNode? _shown = ToJson(shown);

    /// <summary>Returns the current values, with the fields that were changed in the form.</summary>
    /// <exception cref="ProblemException">One of those fields was given another value elsewhere.</exception>
    public T Merge(T entered, T current) => Merge(_stored, _shown, ToJson(entered), ToJson(current)).Deserialize<T>()!;

    /// <summary>Returns only the properties that were changed in the form. The others have their default.</summary>
    /// <exception cref="ProblemException">One of them was given another value elsewhere.</exception>
    public T GetChanges(T entered, T current)
    {
        var enteredFields = ToJson(entered)!;
        var changes = ToJson(Merge(entered, current))!
            .AsObject()
            .Where(field => !JsonNode.DeepEquals(enteredFields[field.Key], _shown?[field.Key]))
            .Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone()));
        return new JsonObject(changes).Deserialize<T>()!;
    }

    private static JsonNode? ToJson(T values) => JsonSerializer.SerializeToNode(values);

    private static JsonNode? Merge(JsonNode? before, JsonNode? offered, JsonNode? entered, JsonNode? current)
    {
        if (JsonNode.DeepEquals(entered, offered))
        {
            return current;
        }

        if (
            before is JsonObject
            && offered is JsonObject first
            && entered is JsonObject last
            && current is JsonObject now
        )
        {
            return MergeFields(before, first, last, now);
        }

        var isChangedElsewhere = !JsonNode.DeepEquals(current, before) && !JsonNode.DeepEquals(current, entered);
        return isChangedElsewhere ? throw Form.CreateOutdatedException() : entered;
    }

    private static JsonObject MergeFields(JsonNode before, JsonObject offered, JsonObject entered, JsonObject current)
    {
        var merged = new JsonObject();
        foreach (var name in current.Concat(entered).Select(field => field.Key).Distinct(StringComparer.Ordinal))
        {
            var value = Merge(before[name], offered[name], entered[name], current[name]);

            // A dictionary entry that either side has removed is left out, whereas a cleared property stays null.
            if (value is not null || (entered.ContainsKey(name) && current.ContainsKey(name)))
            {
                merged[name] = value?.DeepClone();
            }
        }

        return merged;
    }
}
