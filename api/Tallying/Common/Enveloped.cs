namespace Actors.Api.Tallying.Common;

/// <summary>A successful response of a route under <c>/qrcode/</c> or <c>/pointage/</c>.</summary>
/// <param name="Err">Always 0.</param>
internal sealed record Enveloped<T>(int Err, T Data)
    where T : class;
