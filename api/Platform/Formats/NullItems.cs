using System.Collections;
using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Api.Formats;

/// <summary>
/// Rejects null in a request's list whose items are declared as non-nullable. <c>RespectNullableAnnotations</c> checks
/// only properties, so such an item would reach code that does not expect it.
/// </summary>
internal static class NullItems
{
    private const string ListKey = "list with null";

    /// <summary>Returns the name of the list that an exception is about, or null if it has another cause.</summary>
    public static string? FindList(JsonException exception) => exception.Data[ListKey] as string;

    public static void Reject(JsonTypeInfo type)
    {
        if (
            type.Kind is not JsonTypeInfoKind.Object
            || type.Properties.Where(HasNonNullableItems).ToList() is not [_, ..] lists
        )
        {
            return;
        }

        var next = type.OnDeserialized;
        type.OnDeserialized = body =>
        {
            if (lists.Find(list => ContainsNull(list.Get!(body))) is { } invalid)
            {
                // The serializer adds the path of the object.
                throw new JsonException($"The list {invalid.Name} contains null.")
                {
                    Data = { [ListKey] = invalid.Name },
                };
            }

            next?.Invoke(body);
        };
    }

    private static bool HasNonNullableItems(JsonPropertyInfo property)
    {
        if (
            property is not { Get: not null, AttributeProvider: PropertyInfo member }
            || !member.PropertyType.IsAssignableTo(typeof(IEnumerable))
        )
        {
            return false;
        }

        var list = new NullabilityInfoContext().Create(member);
        var item = list.ElementType ?? list.GenericTypeArguments.LastOrDefault();
        return item is { Type.IsValueType: false, ReadState: NullabilityState.NotNull };
    }

    /// <remarks>An omitted <see cref="ImmutableArray{T}"/> is its type's default, which cannot be enumerated.</remarks>
    private static bool ContainsNull(object? value) =>
        value switch
        {
            ValueType when value.Equals(Activator.CreateInstance(value.GetType())) => false,
            IDictionary map => map.Values.Cast<object?>().Contains(null),
            IEnumerable items => items.Cast<object?>().Contains(null),
            _ => false,
        };
}
