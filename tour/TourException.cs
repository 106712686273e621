namespace Actors.Tour;

/// <summary>Actors gave a wrong answer, or none.</summary>
internal sealed class TourException(string message) : Exception(message);
