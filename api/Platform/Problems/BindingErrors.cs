using System.ComponentModel;
using System.Net.Mime;
using Microsoft.AspNetCore.Http.Metadata;

namespace Actors.Api.Problems;

/// <summary>Finds the parameters that ASP.NET Core could not bind. It rejects them without naming them.</summary>
internal static class BindingErrors
{
    /// <summary>Returns a message for each path or query parameter that is missing or cannot be parsed.</summary>
    public static Dictionary<string, LocalizableText[]> Find(
        Endpoint? endpoint,
        RouteValueDictionary path,
        IQueryCollection query
    )
    {
        var errors = new Dictionary<string, LocalizableText[]>(StringComparer.Ordinal);
        foreach (var parameter in endpoint?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>() ?? [])
        {
            var declared = parameter.ParameterInfo.ParameterType;
            var element = declared.GetElementType() ?? declared;
            var type = Nullable.GetUnderlyingType(element) ?? element;
            if (FindNameInUrl(parameter) is not { } name)
            {
                continue;
            }

            var values = path[name] is string segment ? new(segment) : query[name];
            string?[] texts = declared.IsArray ? [.. values] : [values.ToString()];
            if (values.Count == 0 && !parameter.IsOptional && !declared.IsArray)
            {
                errors[name] = [Translatable("{field} is missing.", name)];
            }
            else if (values.Count > 0 && !texts.All(text => CanParse(type, text ?? "")))
            {
                errors[name] = [DescribeExpected(name, type)];
            }
        }

        return errors;
    }

    /// <summary>Returns a message for each member that the endpoint's JSON body must have.</summary>
    public static Dictionary<string, LocalizableText[]> FindRequiredMembers(
        Endpoint? endpoint,
        JsonSerializerOptions options
    )
    {
        if (
            endpoint?.Metadata.GetMetadata<IAcceptsMetadata>() is not { IsOptional: false, RequestType: { } type } body
            || !body.ContentTypes.Contains(MediaTypeNames.Application.Json, StringComparer.Ordinal)
            || !options.TryGetTypeInfo(type, out var contract)
        )
        {
            return [];
        }

        return contract
            .Properties.Where(member => member.IsRequired)
            .Select(member => member.Name)
            .ToDictionary(name => name, LocalizableText[] (name) => [Translatable("{field} is missing.", name)]);
    }

    /// <summary>Returns the name of a path or query parameter, or null for a header, body or service.</summary>
    public static string? FindNameInUrl(IParameterBindingMetadata parameter)
    {
        var type = parameter.ParameterInfo.ParameterType;
        var attributes = parameter.ParameterInfo.GetCustomAttributes(inherit: false);
        var isText = parameter.HasTryParse || (type.GetElementType() ?? type) == typeof(string);
        if (!isText || attributes.OfType<IFromHeaderMetadata>().Any())
        {
            return null;
        }

        return attributes.OfType<IFromQueryMetadata>().FirstOrDefault()?.Name
            ?? attributes.OfType<IFromRouteMetadata>().FirstOrDefault()?.Name
            ?? JsonNamingPolicy.CamelCase.ConvertName(parameter.Name);
    }

    private static bool CanParse(Type type, string text)
    {
        if (type == typeof(int))
        {
            return int.TryParse(text, CultureInfo.InvariantCulture, out _);
        }

        if (type.IsEnum)
        {
            return Enum.TryParse(type, text, ignoreCase: true, out _);
        }

        var converter = TypeDescriptor.GetConverter(type);
        return !converter.CanConvertFrom(typeof(string)) || converter.IsValid(text);
    }

    private static LocalizableText DescribeExpected(string name, Type type) =>
        type switch
        {
            _ when type == typeof(int) || type == typeof(long) => Translatable("{name} must be a whole number.", name),
            _ when type == typeof(bool) => Translatable("{name} must be true or false.", name),
            _ when type == typeof(DateTimeOffset) => TimeConverter.FormatHint,
            _ => JsonErrors.DescribeWrongValue(name),
        };
}
