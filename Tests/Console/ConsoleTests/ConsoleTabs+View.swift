import Cells
import Console

func view(_ tabs: ConsoleTabs, size: Size) -> Grid {
    var memory = RenderCache()
    return view(tabs, size: size, keeping: &memory)
}
