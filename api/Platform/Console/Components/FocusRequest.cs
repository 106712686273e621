using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace Actors.Api.StaffConsole.Components;

/// <summary>Focuses an element once. Render it together with that element.</summary>
/// <remarks>
/// The parent cannot do this in its own <c>OnAfterRender</c>. Blazor postpones renders while the browser is behind, so
/// that call may belong to an earlier render, which did not have the element.
/// </remarks>
public sealed class FocusRequest : ComponentBase
{
    [Parameter, EditorRequired]
    public Func<ElementReference> Target { get; set; } = null!;

    [Parameter]
    public Action? OnDone { get; set; }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
        {
            return;
        }

        OnDone?.Invoke();
        try
        {
            await Target().FocusAsync();
        }
        catch (JSException)
        {
            // A later render has already removed the element.
        }
    }
}
