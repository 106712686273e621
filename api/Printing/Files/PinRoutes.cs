using Microsoft.OpenApi;

namespace Actors.Api.Printing;

/// <summary>Protects and describes the routes that accept a PIN or a guest's key instead of an API token.</summary>
internal static class PinRoutes
{
    /// <summary>Adds <see cref="PinGuessFilter"/>, and declares its parameters and errors.</summary>
    public static RouteGroupBuilder RequireKnownPin(this RouteGroupBuilder group) =>
        group
            .AddEndpointFilter<PinGuessFilter>()
            .ReadsGuestKey()
            .ReadsParameter(
                "surname",
                ParameterLocation.Query,
                "The owner's surname. It is required while too many wrong PINs are being entered across all users."
            )
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    /// <summary>Declares the header by which <see cref="GuestFiles"/> recognises a guest.</summary>
    public static TBuilder ReadsGuestKey<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder =>
        builder.ReadsParameter(
            GuestFiles.KeyHeader,
            ParameterLocation.Header,
            "Identifies a guest: the same 32 to 128 random characters in every request."
        );
}
