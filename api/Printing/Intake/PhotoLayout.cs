namespace Actors.Api.Printing;

/// <summary>How a picture is put on its page.</summary>
/// <param name="Fill">Whether it is cropped to cover the page.</param>
/// <param name="Gray">Whether its colours are removed.</param>
internal sealed record PhotoLayout(bool Fill, bool Gray);
