using System.Collections.Concurrent;
using System.Reflection;
using System.Security.Claims;
using Actors.Api.StaffConsole;
using AngleSharp.Dom;
using Bunit;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.Components.Web;
using TestContext = Xunit.TestContext;

namespace Actors.ApiKit;

/// <summary>
/// A console page under test, rendered by bUnit with the API's real services. Its methods find controls by label. While
/// a dialog is open, they search only that dialog. Each action waits until its result is rendered, so a test can assert
/// immediately.
/// </summary>
/// <remarks>
/// No browser is involved. Browser.Tests covers scripts, form drafts, focus and attributes such as <c>required</c>.
/// The page does not poll automatically. Use <see cref="RefreshUntilAsync"/> to see the results of background work.
/// </remarks>
internal sealed class ConsolePage : IErrorBoundaryLogger, IAsyncDisposable
{
    private static readonly ConcurrentDictionary<Assembly, Type[]> s_injectedLists = new();

    private readonly BunitContext _context = new();
    private readonly FakeTimeProvider _pollingClock = new(TimeProvider.System.GetUtcNow());
    private ConsoleState _state = null!;
    private IRenderedComponent<IComponent> _rootComponent = null!;
    private Exception? _renderError;

    public string Path => _state.Path;

    /// <summary>The address that the last change of a filter wrote to the browser.</summary>
    public string FilteredAddress =>
        string.Concat(_context.JSInterop.Invocations["staffConsole.replaceQuery"][^1].Arguments);

    public NavigationManager Navigation => _context.Services.GetRequiredService<NavigationManager>();

    private IElement OpenDialogOrMain =>
        _rootComponent.FindAll("dialog") is [.., var dialog] ? dialog : _rootComponent.Find("main");

    public static async Task<ConsolePage> OpenAsync<TRoot>(
        IServiceProvider api,
        ClaimsPrincipal user,
        string path,
        Action<ComponentParameterCollectionBuilder<TRoot>> parameters
    )
        where TRoot : IComponent
    {
        var page = new ConsolePage();
        await page.OpenCircuitAsync(api, user);
        page.Navigation.NavigateTo(path);
        page._rootComponent = (IRenderedComponent<IComponent>)page._context.Render(parameters);
        await page.RefreshAsync();
        return page;
    }

    /// <summary>Returns the visible text of each element that matches a CSS selector.</summary>
    public string[] GetTexts(string selector) => [.. _rootComponent.FindAll(selector).Select(GetText)];

    public (string Label, string Href)[] GetLinks(string selector) =>
        [.. _rootComponent.FindAll(selector).Select(link => (GetText(link), link.GetAttribute("href") ?? ""))];

    /// <summary>Returns the title of the browser's tab, which the last <see cref="PageTitle"/> sets.</summary>
    public string GetTitle()
    {
        var title = _context.Render(_rootComponent.FindComponents<PageTitle>()[^1].Instance.ChildContent!);
        return WebUtility.HtmlDecode(title.Markup);
    }

    /// <summary>Returns the value (<c>dd</c>) that a definition list shows for the given label (<c>dt</c>).</summary>
    public string GetDefinitionValue(string name) =>
        GetText(
            GetSingleElement(
                _rootComponent.FindAll("dt").Where(term => GetText(term) == name),
                name
            ).NextElementSibling!
        );

    public IElement FindField(string label) =>
        GetSingleElement(
            OpenDialogOrMain.QuerySelectorAll("[name]").Where(field => field.GetAttribute("name") == label),
            label
        );

    public void ShouldShow(string text)
    {
        var shown = GetText(OpenDialogOrMain);
        Assert.True(shown.Contains(text, StringComparison.Ordinal), $"'{text}' is not in: {shown}");
    }

    public bool ShowsText(string text) => ContainsText(OpenDialogOrMain, text);

    /// <summary>Asserts that exactly one table row contains all the texts.</summary>
    public void ShouldHaveRow(params string[] texts) =>
        GetSingleElement(
            _rootComponent.FindAll("tbody tr").Where(row => texts.All(text => ContainsText(row, text))),
            string.Join(", ", texts)
        );

    /// <summary>Asserts that exactly one entry of an attendee's history contains all the texts.</summary>
    public void ShouldHaveHistoryEntry(params string[] texts) =>
        GetSingleElement(
            _rootComponent.FindAll(".history > li").Where(entry => texts.All(text => ContainsText(entry, text))),
            string.Join(", ", texts)
        );

    public void ShouldHaveNoRow(string text) =>
        Assert.DoesNotContain(_rootComponent.FindAll("tbody tr"), row => ContainsText(row, text));

    /// <summary>Clicks a button or follows a link.</summary>
    /// <param name="within">Text that identifies the table row or card that contains the control.</param>
    public Task ClickAsync(string label, string? within = null) =>
        RunAndWaitForRenderAsync(async () =>
        {
            var scope = within is null
                ? OpenDialogOrMain
                : GetSingleElement(
                    _rootComponent
                        .FindAll("tbody tr, section.card")
                        .Where(part => ContainsText(part, within) && ContainsText(part, label)),
                    within
                );
            var control = GetSingleElement(
                scope.QuerySelectorAll("a, button").Where(control => GetText(control) == label),
                label
            );
            if (control.GetAttribute("href") is { } href)
            {
                Navigation.NavigateTo(href);
            }
            else if (control.HasAttribute("data-close"))
            {
                await OpenDialogOrMain.TriggerEventAsync("onclose", EventArgs.Empty);
            }
            else
            {
                await control.ClickAsync(new MouseEventArgs());
            }
        });

    public Task FillAsync(string label, string text) =>
        RunAndWaitForRenderAsync(() => FindField(label).InputAsync(new ChangeEventArgs { Value = text }));

    public Task SetCheckboxAsync(string label, bool isChecked = true) =>
        RunAndWaitForRenderAsync(() => FindField(label).ChangeAsync(new ChangeEventArgs { Value = isChecked }));

    /// <summary>Ticks the checkbox of a table that has this accessible name.</summary>
    public Task TickRowAsync(string label, bool isTicked = true) =>
        RunAndWaitForRenderAsync(() =>
            _rootComponent
                .Find($"table input[aria-label='{label}']")
                .ChangeAsync(new ChangeEventArgs { Value = isTicked })
        );

    /// <summary>Changes a component's parameters, without waiting for the data that it then loads.</summary>
    public void SetParameters<TComponent>(Action<ComponentParameterCollectionBuilder<TComponent>> parameters)
        where TComponent : IComponent => _rootComponent.FindComponent<TComponent>().Render(parameters);

    public Task ClosePanelAsync() =>
        RunAndWaitForRenderAsync(() => _rootComponent.Find("[data-close-panel]").ClickAsync(new MouseEventArgs()));

    public Task SelectAsync(string label, string option) =>
        RunAndWaitForRenderAsync(() =>
        {
            var chosen = GetSingleElement(FindField(label).Children.Where(child => GetText(child) == option), option);
            return FindField(label).ChangeAsync(new ChangeEventArgs { Value = chosen.GetAttribute("value") });
        });

    public async Task ChooseFileAsync(string name, byte[] content)
    {
        _rootComponent.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary(content, name));
        await WaitUntilAsync(() => _rootComponent.FindAll("progress").Count == 0);
    }

    /// <summary>Submits a form and asserts that it is accepted.</summary>
    /// <param name="button">The label of the submit button, if the page has several forms.</param>
    public async Task SubmitAsync(string? button = null)
    {
        await SendFormAsync(button);
        Assert.Empty(GetTexts("[role=alert]"));
    }

    /// <summary>Submits a form and asserts that it stays open and shows the error.</summary>
    public async Task SubmitExpectingErrorAsync(string error, string? button = null)
    {
        await SendFormAsync(button);
        Assert.Contains(error, Assert.Single(GetTexts("form [role=alert]")), StringComparison.Ordinal);
    }

    /// <summary>
    /// Clicks a destructive button, asserts that a confirmation dialog shows the question, and confirms.
    /// </summary>
    public async Task ClickAndConfirmAsync(string label, string question, string? within = null)
    {
        await ClickAsync(label, within);
        Assert.Contains(question, Assert.Single(GetTexts("dialog")), StringComparison.Ordinal);
        await SubmitAsync();
    }

    /// <summary>Reloads the page's data once, without waiting for the polling timer.</summary>
    public async Task RefreshAsync()
    {
        // Loading data can render new components, which have their own data to load. Repeat until none are new.
        LiveComponent[] loaded = [];
        while (await _rootComponent.InvokeAsync(() => _state.LiveComponents.Except(loaded).Any()))
        {
            await _rootComponent.InvokeAsync(() =>
            {
                loaded = [.. _state.LiveComponents];
                return _state.RefreshAsync();
            });
        }

        await WaitForTablesAsync();
    }

    public Task RefreshUntilAsync(Func<bool> condition) =>
        Eventually.TrueAsync(
            async () =>
            {
                await RefreshAsync();
                return condition();
            },
            () => $"The page still shows: {GetText(OpenDialogOrMain)}"
        );

    /// <summary>Advances the fake clock, so that the page polls for new data, until the condition is met.</summary>
    public async Task PollUntilAsync(Func<bool> condition)
    {
        await _state.OnConnectionUpAsync(circuit: null!, TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(() =>
        {
            _pollingClock.Advance(TimeSpan.FromSeconds(30));
            return _rootComponent.InvokeAsync(condition);
        });
    }

    /// <summary>Waits until the condition is met, without refreshing the page.</summary>
    public async Task WaitUntilAsync(Func<bool> condition)
    {
        await _rootComponent.WaitForStateAsync(condition, Poll.Timeout);
        // Check for errors on the renderer's dispatcher, so that the check runs after any render in progress.
        await _rootComponent.InvokeAsync(() => Assert.True(_renderError is null, _renderError?.ToString()));
    }

    public ValueTask DisposeAsync() => _context.DisposeAsync();

    ValueTask IErrorBoundaryLogger.LogErrorAsync(Exception exception)
    {
        _renderError ??= exception;
        return ValueTask.CompletedTask;
    }

    private static string GetText(INode node) =>
        node switch
        {
            IText text => string.Join(' ', text.Data.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries)),
            IElement element when element.HasAttribute("hidden") => "",
            _ => string.Join(' ', node.ChildNodes.Select(GetText).Where(text => text is not "")),
        };

    private static bool ContainsText(INode node, string text) => GetText(node).Contains(text, StringComparison.Ordinal);

    private async Task OpenCircuitAsync(IServiceProvider api, ClaimsPrincipal user)
    {
        var authentication = new ServerAuthenticationStateProvider();
        authentication.SetAuthenticationState(Task.FromResult(new AuthenticationState(user)));

        _context.JSInterop.Mode = JSRuntimeMode.Loose;
        var services = _context.Services;
        services.AddFallbackServiceProvider(api);
        services.AddCascadingAuthenticationState();
        services.AddSingleton<AuthenticationStateProvider>(authentication);
        services.AddSingleton(api.GetRequiredService<IAuthorizationService>());
        services.AddSingleton(api.GetRequiredService<IAuthorizationPolicyProvider>());
        services.AddSingleton<IErrorBoundaryLogger>(this);
        services.AddSingleton(_ =>
            ActivatorUtilities.CreateInstance<ConsoleState>(
                api,
                authentication,
                Navigation,
                _context.JSInterop.JSRuntime,
                _pollingClock
            )
        );
        AddInjectedLists(services, api);
        foreach (var module in ModuleDefaults.All)
        {
            module.AddComponentServices(services, api);
        }

        _state = services.GetRequiredService<ConsoleState>();
        await _state.OnCircuitOpenedAsync(circuit: null!, TestContext.Current.CancellationToken);
    }

    /// <summary>bUnit's container resolves every <c>IEnumerable</c> as empty, so it never asks the fallback.</summary>
    private static void AddInjectedLists(IServiceCollection services, IServiceProvider api)
    {
        var lists = api.GetRequiredService<ConsoleModules>()
            .AdditionalAssemblies.Append(typeof(ConsoleState).Assembly)
            .SelectMany(assembly => s_injectedLists.GetOrAdd(assembly, FindInjectedLists));
        foreach (var list in lists.Distinct())
        {
            services.AddSingleton(list, api.GetRequiredService(list));
        }
    }

    private static Type[] FindInjectedLists(Assembly assembly) =>
        [
            .. assembly
                .GetExportedTypes()
                .Where(type => type.IsAssignableTo(typeof(IComponent)))
                .SelectMany(type => type.GetProperties(BindingFlags.Instance | BindingFlags.NonPublic))
                .Where(property => property.IsDefined(typeof(InjectAttribute)))
                .Select(property => property.PropertyType)
                .Where(type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IEnumerable<>)),
        ];

    private async Task RunAndWaitForRenderAsync(Func<Task> action)
    {
        var revision = _state.Filters.Revision;
        await _rootComponent.InvokeAsync(action);
        // Refresh only if the action navigated to another page. Refreshing after every action would hide bugs in which
        // an action leaves stale data on the screen.
        if (_state.Filters.Revision != revision)
        {
            await RefreshAsync();
        }

        await WaitForTablesAsync();
    }

    private Task SendFormAsync(string? button) =>
        RunAndWaitForRenderAsync(() =>
        {
            var buttons = OpenDialogOrMain
                .QuerySelectorAll("[type=submit]")
                .Where(submit => button is null || GetText(submit) == button);
            return GetSingleElement(buttons, button ?? "submit button")
                .Closest("form")!
                .TriggerEventAsync("onsubmit", EventArgs.Empty);
        });

    /// <remarks>A selector would parse the page again after each render.</remarks>
    private Task WaitForTablesAsync() =>
        WaitUntilAsync(() => !_rootComponent.Markup.Contains(" aria-busy", StringComparison.Ordinal));

    private IElement GetSingleElement(IEnumerable<IElement> matches, string description)
    {
        var found = matches.ToList();
        if (found.Count != 1)
        {
            Assert.Fail($"Found '{description}' {found.Count} times in: {GetText(_rootComponent.Find("main"))}");
        }

        return found[0];
    }
}
