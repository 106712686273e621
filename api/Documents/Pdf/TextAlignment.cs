namespace Actors.Api.Pdf;

/// <summary>The point of a line of text that is placed at the given position.</summary>
public enum TextAlignment
{
    Left,
    Centre,
}
