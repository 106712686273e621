using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Json;

namespace Actors.Api.Formats;

/// <summary>Adds a module's record to an <see cref="ExtensibleResponse"/>.</summary>
public static class ResponseParts
{
    /// <summary>Returns a copy of the response in which the part replaces any other of its type.</summary>
    public static TResponse With<TResponse, TPart>(this TResponse response, TPart part)
        where TResponse : ExtensibleResponse
        where TPart : class => response with { Parts = [.. response.Parts.Where(other => other is not TPart), part] };

    /// <summary>
    /// Serializes the part's properties as if the response declared them. Unlike extension data, they keep their types
    /// in the OpenAPI document. Every such response must then have the part.
    /// </summary>
    public static void AddResponsePart<TResponse, TPart>(this IServiceCollection services)
        where TResponse : ExtensibleResponse
        where TPart : class
    {
        services.PostConfigure<JsonOptions>(json =>
        {
            var contracts = JsonTypeInfoResolver.Combine([.. json.SerializerOptions.TypeInfoResolverChain]);
            json.SerializerOptions.TypeInfoResolver = contracts.WithAddedModifier(type =>
            {
                if (type.Type == typeof(TResponse))
                {
                    CopyProperties<TPart>(contracts.GetTypeInfo(typeof(TPart), type.Options)!, type);
                }
            });
        });
    }

    private static void CopyProperties<TPart>(JsonTypeInfo part, JsonTypeInfo response)
        where TPart : class
    {
        foreach (var source in part.Properties)
        {
            var copy = response.CreateJsonPropertyInfo(source.PropertyType, source.Name);
            copy.Get = owner => source.Get!(((ExtensibleResponse)owner).Get<TPart>());
            copy.AttributeProvider = source.AttributeProvider;
            copy.IsGetNullable = source.IsGetNullable;
            copy.IsSetNullable = source.IsSetNullable;
            response.Properties.Add(copy);
        }
    }
}
