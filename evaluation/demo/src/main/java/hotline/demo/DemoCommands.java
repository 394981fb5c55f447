package hotline.demo;

import hotline.cli.command.CommandProvider;
import hotline.demo.evaluation.CasebookCommand;
import hotline.demo.evaluation.DecodeCommand;
import hotline.demo.evaluation.DrillCommand;
import hotline.demo.evaluation.ReplayCommand;
import hotline.demo.evaluation.SeparationCommand;
import hotline.demo.evaluation.SimulateCommand;
import java.util.List;

/** Provides the demo, and the commands that evaluate Hotline instead of operating a line. */
public final class DemoCommands implements CommandProvider {
  /** Creates the provider. */
  public DemoCommands() {}

  @Override
  public List<Class<?>> commands() {
    return List.of(
        DemoCommand.class,
        CasebookCommand.class,
        DrillCommand.class,
        RehearseCommand.class,
        SimulateCommand.class,
        SeparationCommand.class,
        DecodeCommand.class,
        ReplayCommand.class);
  }
}
