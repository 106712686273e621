namespace Actors.Api.StaffConsole;

/// <summary>A component that a module adds to a page of the platform or of another module.</summary>
/// <remarks>It is also rendered while its module is switched off, so it decides itself what to show then.</remarks>
/// <param name="Slot">The name of the place, such as one of <see cref="ConsoleSlots"/>.</param>
/// <param name="Component">The component. It must accept all parameters that the slot documents.</param>
/// <param name="Order">Lower values come first. Equal values keep the order of the modules.</param>
public sealed record SlotContent(string Slot, Type Component, int Order = 0);
